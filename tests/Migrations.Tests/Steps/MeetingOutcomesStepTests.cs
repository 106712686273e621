namespace Actors.Migrations.Tests.Steps;

public sealed class MeetingOutcomesStepTests : IDisposable
{
    private readonly OldDatabase _database = new("3.0/611-meetings-outcomes");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Fact]
    public void Run_MeetingsThatAreOver_AreFinalAndListedWithTheirAnnouncedOutcome()
    {
        AddMeeting("missed", starts: 20, new() { ["Announced"] = "HostDidNotCome", ["IsIncomplete"] = true });
        AddMeeting("undated", starts: null, new() { ["Announced"] = "Held" });
        AddMeeting("ahead", starts: 30, []);

        _database.RunStep();

        var rows = Data.Query("SELECT * FROM meeting_occurrence ORDER BY meeting")
            .Select(row => $"{row["meeting"]} {row["starts"]} {row["server"]} {row["counted_outcome"]}");
        Assert.Equal(["missed 20 bbb1 4", "undated 10 bbb1 0"], rows);
        Assert.True((bool?)Data.States.Find("meeting", "meeting:missed")!["Evidence"]!["IsFinal"]);
        Assert.Null(Data.States.Find("meeting", "meeting:ahead")!["Evidence"]!["IsFinal"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Run_WithoutMeetings_LooksForAGapOnlyIfThereEverWasOne(bool hadMeeting)
    {
        if (hadMeeting)
        {
            AddMeeting("gone", starts: null, []);
            Data.Execute("DELETE FROM meeting");
        }

        _database.RunStep();

        Assert.Equal(hadMeeting, Data.Rebuilds.Contains("meeting-totals"));
    }

    private void AddMeeting(string id, long? starts, JsonObject evidence)
    {
        Data.Execute(
            "INSERT INTO meeting (id, slug, name, search_key, created, starts) VALUES (@id, 'visio', '', '', 10, @starts)",
            new { id, starts }
        );
        var state = new JsonObject
        {
            ["Meeting"] = new JsonObject { ["Server"] = "bbb1" },
            ["Evidence"] = evidence,
        };
        Data.States.Insert("meeting", [($"meeting:{id}", state)], isSecret: true);
    }
}
