namespace Actors.Migrations.Tests.Steps;

/// <summary>Times are in minutes from the meeting's start, which is two hours before the upgrade.</summary>
public sealed class MeetingEvidenceStepTests : IDisposable
{
    private const string Planned = """{"start":"2027-01-08T10:00:00Z","duration":30}""";

    private static readonly DateTimeOffset s_start = OldDatabase.Now.AddHours(-2);

    private readonly OldDatabase _database = new("3.0/211-meetings-evidence");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData("guest 0 20, host 5 25", "Held", 20)]
    [InlineData("guest 0 5, host 10 20", "MissedEachOther", null)]
    [InlineData("guest -60 -50, host -60 -50", "Unknown", null)]
    [InlineData("host 0 20", "Unknown", null)]
    [InlineData("", "Unknown", null)]
    public void Run_PastMeeting_ClaimsNoAbsence_AndCountsAsAnnounced(string attendance, string outcome, int? met)
    {
        var evidence = Convert(CreateState(Planned, attendance));

        Assert.Equal((outcome, false), ((string?)evidence["Announced"], (bool?)evidence["WasReachable"]));
        Assert.Equal(met, ((DateTimeOffset?)evidence["LastMet"] - s_start)?.TotalMinutes);
    }

    [Theory]
    [InlineData(-300, false, "Cancelled")]
    [InlineData(10, true, "Cancelled")]
    [InlineData(10, false, "Unknown")]
    public void Run_ClosedMeeting_IsCancelledUnlessItWasClosedAfterItsStart(int closed, bool cancelled, string outcome)
    {
        var state = CreateState(Planned);
        state["Meeting"]!["Closed"] = s_start.AddMinutes(closed);
        state["Meeting"]!["IsCancelled"] = cancelled;

        Assert.Equal(outcome, (string?)Convert(state)["Announced"]);
    }

    [Theory]
    [InlineData("""{"start":"2027-01-08T11:30:00Z"}""", null, true)]
    [InlineData("""{"start":"2027-01-08T11:31:00Z"}""", null, false)]
    [InlineData("""{"start":"2027-01-08T10:00:00Z","duration":"121"}""", null, false)]
    [InlineData("""{"start":"2027-01-08T10:00:00Z"}""", 500, true)]
    [InlineData("""{"start":"01/01/2027"}""", null, false)]
    [InlineData("{}", null, false)]
    [InlineData("{}", 60, true)]
    [InlineData("{}", 500, false)]
    public void Run_MeetingWithAnyHours_HasAnOutcomeOnlyIfItIsOver(string metadata, int? notAfter, bool isOver)
    {
        var state = CreateState(metadata);
        state["Meeting"]!["Content"]!["NotAfter"] = notAfter is null ? null : s_start.AddMinutes(notAfter.Value);

        var evidence = Convert(state);

        Assert.Equal((isOver, isOver), (evidence["Announced"] is not null, evidence["WasReachable"] is not null));
    }

    [Fact]
    public void Run_StartInLocalTime_TakesItsInstantFromTheList()
    {
        Data.Execute(
            "INSERT INTO meeting (id, slug, name, search_key, created, starts) VALUES ('a', '', '', '', 0, @start)",
            new { start = s_start }
        );

        var evidence = Convert(CreateState("""{"start":"2027-01-08T19:00"}""", "guest 0 20, host 0 20"));

        Assert.Equal("Held", (string?)evidence["Announced"]);
    }

    [Fact]
    public void Run_MeetingWithEvidence_KeepsIt()
    {
        var state = CreateState(Planned);
        state["Evidence"] = new JsonObject { ["Visits"] = new JsonArray(), ["Announced"] = "NoOneCame" };

        Assert.Equal("NoOneCame", (string?)Convert(state)["Announced"]);
    }

    [Fact]
    public void Run_ErasedMeeting_GetsEmptyEvidence()
    {
        var state = new JsonObject { ["ErasedAt"] = s_start, ["Evidence"] = null };

        Assert.Equal("""{"Visits":[]}""", Convert(state).ToText());
    }

    private static JsonObject CreateState(string metadata, string attendance = "")
    {
        var entries =
            from stay in attendance.Split(", ", StringSplitOptions.RemoveEmptyEntries)
            let words = stay.Split(' ')
            select new JsonObject
            {
                ["IsModerator"] = words[0] is "host",
                ["FirstSeen"] = s_start.AddMinutes(int.Parse(words[1], CultureInfo.InvariantCulture)),
                ["LastSeen"] = s_start.AddMinutes(int.Parse(words[2], CultureInfo.InvariantCulture)),
            };
        return new()
        {
            ["Meeting"] = new JsonObject
            {
                ["Content"] = new JsonObject { ["Metadata"] = metadata },
                ["Created"] = s_start.AddDays(-7),
            },
            ["Attendance"] = new JsonArray([.. entries]),
        };
    }

    private JsonNode Convert(JsonObject state)
    {
        Data.States.Insert("meeting", [("meeting:a", state)], isSecret: true);
        _database.RunStep();
        return Data.States.Find("meeting", "meeting:a")!["Evidence"]!;
    }
}
