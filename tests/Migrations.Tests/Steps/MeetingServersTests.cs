namespace Actors.Migrations.Tests;

public sealed class MeetingServersTests
{
    [Fact]
    public void Run_MeetingsOfAPool_NameEveryServerThatCanHaveTheirRecordings()
    {
        using var database = new OldDatabase("1.0/120-meetings");
        var states = database.Data.States;
        database.Data.Execute("INSERT INTO bbb_server VALUES ('added', 'visio', '{}'), ('other', NULL, '{}')");
        states.Insert(
            "meeting",
            [
                ("meeting:ran", Create(""" "Server":"one","LastTimeRunning":"2027-01-01T00:00:00+00:00" """)),
                ("meeting:new", Create(""" "Server":"two" """)),
                ("meeting:tracked", Create(""" "Server":"two","UsedServers":["former","two"] """)),
            ],
            isSecret: true
        );

        database.RunStep();

        Assert.Equal("""["one","added","two"]""", GetServers("meeting:ran"));
        Assert.Equal("""["two"]""", GetServers("meeting:new"));
        Assert.Equal("""["former","two"]""", GetServers("meeting:tracked"));

        string GetServers(string key) => states.Find("meeting", key)!["Meeting"]!["UsedServers"]!.ToText();
    }

    private static JsonObject Create(string members) =>
        JsonNode.Parse($$$"""{"Meeting":{"Content":{"Slug":"visio"},{{{members}}} }}""")!.AsObject();
}
