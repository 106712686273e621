using Actors.Api.Operations;

namespace Actors.Platform.Tests.Operations;

public sealed class DeviceClocksTests
{
    private readonly OffsetClock _clock = new();

    [Theory]
    [InlineData(new[] { 0, 2, -3 }, 0)]
    [InlineData(new[] { 0, 600 }, 0)]
    [InlineData(new[] { 0, 0, 600 }, 0)]
    [InlineData(new[] { 60, -60, 600 }, 0)]
    [InlineData(new[] { -60 }, 1)]
    [InlineData(new[] { 60, 61, 0 }, 2)]
    public void FindDisagreement_WithDevicesThatAreMinutesAhead_NeedsAMajority(int[] minutes, int expectedCount)
    {
        var devices = new DeviceClocks(_clock);
        foreach (var offset in minutes)
        {
            devices.Report(Guid.NewGuid(), _clock.GetUtcNow().AddMinutes(offset));
        }

        Assert.Equal(expectedCount, devices.FindDisagreement()?.DeviceCount ?? 0);
    }

    [Fact]
    public void FindDisagreement_OnceTheClockIsCorrected_EndsWithoutANewReport()
    {
        var devices = new DeviceClocks(_clock);
        _clock.Offset = TimeSpan.FromDays(2);
        devices.Report(Guid.Empty, TimeProvider.System.GetUtcNow());
        Assert.NotNull(devices.FindDisagreement());

        _clock.Offset = TimeSpan.Zero;

        Assert.Null(devices.FindDisagreement());
    }

    [Fact]
    public void FindDisagreement_WithTheLastPossibleDate_DoesNotOverflow()
    {
        var devices = new DeviceClocks(_clock);
        devices.Report(Guid.Empty, DateTimeOffset.MaxValue);

        Assert.Null(devices.FindDisagreement());
    }
}
