namespace Actors.Migrations.Tests.Steps;

public sealed class HistoryStepsTests
{
    [Theory]
    [InlineData(
        """
            {"case":{"number":1,"checkCode":"1","starts":"2027-01-01","ends":"2027-12-31",
              "earlierTerms":[{"starts":"2026-01-01","ends":"2026-12-31"}],"processedAt":"2026-01-01T00:00:00Z"},
             "imports":[{"at":"2026-01-01T00:00:00Z"},{"at":"2026-03-01T00:00:00Z","replaced":{}}],
             "renewedAt":["2026-11-01T00:00:00Z"],"withdrawnAt":"2026-12-01T00:00:00Z"}
            """,
        """issued{"kind":0,"via":1} corrected{"kind":0,"via":1} renewed{"kind":0}{"first_day":"2027-01-01","last_day":"2027-12-31"} withdrawn{"kind":0}"""
    )]
    [InlineData(
        """
            {"case":{"number":1,"birthDate":"1990-01-01","isIntroduction":true,"origin":"a",
              "processedAt":"2026-01-01T00:00:00Z"},"transferredAt":"2027-01-08T12:00:00Z"}
            """,
        """issued{"kind":5}"""
    )]
    [InlineData("""{"case":{"number":1,"birthDate":"1990-01-01","processedAt":"2026-01-01T00:00:00Z"}}""", "")]
    [InlineData("{", "")]
    public void Permit_GetsOnlyTheEntriesThatItsDataProves(string record, string expected)
    {
        using var database = new OldDatabase("3.0/631-permits-history");
        database.Data.Insert(
            "permit_case",
            "key, version, saved_at, group_id, group_label, state, record",
            [
                ["manual_1", 1, OldDatabase.Now, "manual", "", 3, Encoding.UTF8.GetBytes(record)],
            ]
        );

        database.RunStep();

        Assert.Equal(expected, Summarize(database, "permit:manual_1"));
    }

    [Fact]
    public void Meeting_GetsItsEntriesInOrder_WithoutThoseOfLinksThatItsCancellationRevoked()
    {
        using var database = new OldDatabase("3.0/632-meetings-history");
        var id = Guid.NewGuid();
        var state = JsonNode.Parse(
            """
            {"Meeting":{"Created":"2026-01-01T00:00:00Z","Closed":"2026-01-09T00:00:00Z","IsCancelled":true},"Links":[
              {"Number":1,"Content":{"Role":"User"},"Created":"2026-01-02T00:00:00Z",
               "Declined":"2026-01-05T00:00:00Z","Revoked":"2026-01-09T00:00:00Z"},
              {"Number":2,"Content":{"Role":"Agent"},"Created":"2026-01-03T00:00:00Z","Revoked":"2026-01-04T00:00:00Z"},
              {"Number":3,"Content":{"Role":"Agent","Id":"host Ada","Name":"Ada"},"Created":"2026-01-03T00:00:00Z"}]}
            """
        )!;
        var erased = new JsonObject { ["ErasedAt"] = OldDatabase.Now };
        database.Data.States.Insert(
            "meeting",
            [($"meeting:{id}", state.AsObject()), ("meeting:b", erased)],
            isSecret: true
        );

        database.RunStep();

        Assert.Equal(
            """created{"kind":0} guestAdded1{"kind":0} hostAdded2{"kind":0} hostRemoved2{"kind":0} declined1{"kind":3} cancelled{"kind":0}""",
            Summarize(database, $"meeting:{id}")
        );
    }

    [Theory]
    [InlineData(true, """{"kind":4}""")]
    [InlineData(false, null)]
    public void Revocation_GetsAnActorOnlyIfTheAttendeeCancelled(bool isSelfCancelled, string? expected)
    {
        using var database = new OldDatabase("3.0/633-tallying-actors");
        database.Data.Execute(
            """
            INSERT INTO tally_certificate
              (certificate, campaign, change, code, version, revoked, data, metadata, qr_text, is_self_cancelled)
            VALUES (@ticket, 'fair', 1, '', 1, TRUE, '[]', '[]', '', @isSelfCancelled);
            INSERT INTO tally_event (campaign, id, number, certificate, event_id, type, reader, reader_name,
              offline, reader_time, clock_offset, received_at, time, effect)
            VALUES ('fair', 1, 1, @ticket, @block, 6, @reader, '', FALSE, 0, 0, 0, 0, 0),
              ('fair', 2, 2, @ticket, @revocation, 6, @reader, '', FALSE, 0, 0, 0, 0, 0)
            """,
            new
            {
                ticket = Guid.NewGuid(),
                block = Guid.NewGuid(),
                revocation = Guid.NewGuid(),
                reader = Guid.Empty,
                isSelfCancelled,
            }
        );

        database.RunStep();

        var rows = database.Data.Query("SELECT actor FROM tally_event ORDER BY id");
        Assert.Equal([null, expected], rows.Select(row => row.Get<string?>("actor")));
    }

    private static string Summarize(OldDatabase database, string record) =>
        string.Join(
            ' ',
            database
                .Data.Query("SELECT * FROM history_entry WHERE record = @record ORDER BY number", new { record })
                .Select(row => $"{row["kind"]}{row["part"]}{row["actor"]}{row["details"]}")
        );
}
