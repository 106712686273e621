using Actors.Api.StaffConsole.Components;

namespace Actors.Platform.Tests.StaffConsole;

public sealed class ChartScaleTests
{
    [Theory]
    [InlineData(0, 1, 1)]
    [InlineData(4, 1, 4)]
    [InlineData(5, 2, 6)]
    [InlineData(108, 30, 120)]
    [InlineData(201, 100, 300)]
    [InlineData(1_000_000, 300_000, 1_200_000)]
    public void For_AHighestValue_CoversItInRoundSteps(long highest, long step, long top)
    {
        var scale = ChartScale.For(highest);

        Assert.Equal((step, top), (scale.Step, scale.Top));
    }
}
