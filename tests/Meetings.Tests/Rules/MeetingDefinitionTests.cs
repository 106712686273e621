namespace Actors.Meetings.Tests.Rules;

public sealed class MeetingDefinitionTests
{
    [Fact]
    public void ContentEquals_ComparesParametersByValue()
    {
        var stored = Define([new("muteOnStart", "true")]);

        Assert.True(stored.ContentEquals(Define([new("muteOnStart", "true")])));
        Assert.False(stored.ContentEquals(Define([new("muteOnStart", "false")])));
    }

    private static MeetingDefinition Define(ImmutableArray<MeetingParameter> parameters) =>
        new("visio", "form-1", "RDV", parameters, parameters, parameters, null, null, "{}", null, null);
}
