using Actors.Api.StaffConsole.Home;

namespace Actors.Platform.Tests.StaffConsole;

public sealed class SetupStepTests
{
    [Fact]
    public void Checklist_IsKeptOpenOnlyByRequiredSteps()
    {
        var text = Translatable("Add");
        var open = new SetupStep(text, text, text, "/console", IsDone: false);
        var optional = open with { IsOptional = true };

        Assert.False(SetupStep.AreComplete([open, optional]));
        Assert.True(SetupStep.AreComplete([open with { IsDone = true }, optional]));
    }
}
