namespace Actors.Migrations.Tests;

/// <summary>The steps that complete what events, readers, imports and sign-ups stored without a later member.</summary>
public sealed class TallyingFormatTests
{
    [Theory]
    [InlineData("""{"Id":"a","Policy":"Limited","Max":10}""", true)]
    [InlineData("""{"Id":"a","Policy":"Limited","Max":1}""", false)]
    [InlineData("""{"Id":"a","Policy":"Unlimited","Max":null,"ValidFor":{"Months":12}}""", true)]
    [InlineData("""{"Id":"a","Policy":null,"ValidFor":{"Days":7}}""", true)]
    [InlineData("""{"Id":"a","Policy":"Unlimited","ValidFor":null}""", false)]
    [InlineData("""{"Id":"a","Policy":"Once","ValidFor":{"Months":12}}""", false)]
    [InlineData("""{"Id":"a"}""", false)]
    [InlineData("""{"Id":"a","Policy":"Limited","Max":10,"IsPass":false}""", false)]
    public void PassTypes_InEveryVersionOfTheRules_AreAsStatedOrFollowFromABalanceOrPeriod(string type, bool expected)
    {
        using var old = new OldDatabase("3.0/101-tallying");
        var rules = Parse($$"""{"Revision":3,"Versions":[{"Types":[]},{"Types":[{{type}}]},{"Types":[{{type}}]}]}""");
        old.Data.States.Insert("entry-rules", [("campaign:pool", rules)]);

        old.RunStep();

        var versions = old.Data.States.Find("entry-rules", "campaign:pool")!["Versions"]!.AsArray();
        Assert.Equal([expected, expected], versions.Skip(1).Select(version => (bool)version!["Types"]![0]!["IsPass"]!));
    }

    [Fact]
    public void PassTypes_ThatAnImportAdded_FollowTheSameRule()
    {
        using var old = new OldDatabase("3.0/101-tallying");
        const string Settings = """
            {"added_types":[{"id":"card","policy":2,"max":10},{"id":"day","policy":1,"valid_for":{"days":1}},
              {"id":"stated","policy":2,"max":10,"is_pass":false}]}
            """;
        old.Data.Insert(
            "tally_import_journal",
            "campaign, id, started_at, state, settings",
            [
                ["pool", Guid.NewGuid(), OldDatabase.Now, 1, Settings],
            ]
        );

        old.RunStep();

        var types = old.Data.Scalar<JsonObject>("SELECT settings FROM tally_import_journal")["added_types"]!.AsArray();
        Assert.Equal([true, false, false], types.Select(type => (bool)type!["is_pass"]!));
    }

    [Theory]
    [InlineData("""{"Seen":7}""", """{"Seen":7,"DayStarts":[]}""")]
    [InlineData("""{"Seen":7,"DayStarts":null}""", """{"Seen":7,"DayStarts":[]}""")]
    [InlineData("""{"Seen":7,"DayStarts":[{"Seen":2}]}""", """{"Seen":7,"DayStarts":[{"Seen":2}]}""")]
    public void DayStarts_OfStoredCounts_AreKeptOrEmpty(string stored, string expected)
    {
        using var old = new OldDatabase("3.0/102-tallying");
        old.Data.States.Insert("campaign-zone-counts", [("campaign:fair", Parse(stored))]);

        old.RunStep();

        Assert.Equal(expected, old.Data.States.Find("campaign-zone-counts", "campaign:fair")!.ToText());
    }

    [Theory]
    [InlineData("""{"Name":"North"}""", 1970)]
    [InlineData("""{"Name":"North","CreatedAt":null}""", 1970)]
    [InlineData("""{"Name":"North","CreatedAt":"2026-07-14T08:00:00+00:00"}""", 2026)]
    public void ReaderCreation_InTheStateAndTheList_IsKeptOrTheEpoch(string stored, int year)
    {
        using var old = new OldDatabase("3.0/103-tallying");
        var id = Guid.NewGuid();
        old.Data.States.Insert("reader", [($"reader:{id:N}", Parse(stored))]);
        old.Data.Insert(
            "tally_reader_list",
            "reader, campaign, version, settings",
            [
                [id, "fair", 1, stored],
            ]
        );

        old.RunStep();

        var state = old.Data.States.Find("reader", $"reader:{id:N}")!;
        Assert.Equal(year, ((DateTimeOffset)state["CreatedAt"]!).Year);
        Assert.Equal(state.ToText(), old.Data.Scalar<string>("SELECT settings FROM tally_reader_list"));
    }

    [Theory]
    [InlineData("""{"action":1}""", 10)]
    [InlineData("""{"action":4}""", 20)]
    [InlineData("""{"action":1,"result_validity":{"end":"2027-01-30T12:00:00+00:00"}}""", 30)]
    public void ImportedValidity_ThatWasNotRecorded_IsThatOfTheImportsResult(string before, int lastDay)
    {
        using var old = new OldDatabase("3.0/104-tallying");
        var ticket = Guid.NewGuid();
        var now = OldDatabase.Now;
        old.Data.Insert(
            "tally_certificate",
            "certificate, campaign, change, code, version, revoked, data, metadata, qr_text, "
                + "validity_end, import_id, before_import, ticket_id, ordinal",
            [
                [ticket, "fair", 1, "A", 1, true, "[]", "[]", "", now.AddDays(2), Guid.NewGuid(), before, null, null],
                [Guid.NewGuid(), "fair", 2, "B", 1, false, "[]", "[]", "", now.AddDays(12), null, null, ticket, 1],
            ]
        );

        old.RunStep();

        var stored = old.Data.Scalar<JsonObject>("SELECT before_import FROM tally_certificate WHERE change = 1");
        Assert.Null(stored["result_validity"]!["start"]);
        Assert.Equal(lastDay, ((DateTimeOffset)stored["result_validity"]!["end"]!).Day);
    }

    [Theory]
    [InlineData(3, null, 3)]
    [InlineData(1, null, 1)]
    [InlineData(2, 4, 4)]
    [InlineData(2, 1, 1)]
    public void AnsweredFor_OfASignUp_IsKeptOrItsPlaces(int places, int? stored, int expected)
    {
        using var old = new OldDatabase("3.0/105-tallying");
        old.Data.Insert(
            "tally_sign_up",
            "id, campaign, state, name, name_key, email, recipient, mailbox, caller, answers, booking, created_at, "
                + "places, answered_for",
            [
                [Guid.NewGuid(), "fair", 1, "", "", "", "", "", "", "[]", Guid.NewGuid(), 0, places, stored],
            ]
        );

        old.RunStep();

        Assert.Equal(expected, old.Data.Scalar<int>("SELECT answered_for FROM tally_sign_up"));
    }

    [Fact]
    public void NamePlaceholder_InFrench_IsRenamedInTemplatesOnly()
    {
        using var old = new OldDatabase("3.0/106-tallying");
        old.Data.Insert(
            "tally_letter",
            "campaign, subject, body, site",
            [
                ["fair", "{nom}", "Votre nom : {nom}", ""],
            ]
        );
        old.Data.Insert(
            "tally_message",
            "id, campaign, subject, body, site, audience, is_for_blocked, fingerprint, state, created_at, notice",
            [
                [Guid.NewGuid(), "fair", "{nom}", "Bonjour {nom}", "", "{}", false, "", 0, 1, null],
                [Guid.NewGuid(), "fair", "", "Annulé {nom}", "", "{}", false, "", 0, 2, 1],
            ]
        );

        old.RunStep();

        Assert.Equal(
            "{name}/Votre nom : {name}",
            old.Data.Scalar<string>("SELECT subject || '/' || body FROM tally_letter")
        );
        var messages = old.Data.Query("SELECT subject || '/' || body AS text FROM tally_message ORDER BY created_at");
        Assert.Equal(["{name}/Bonjour {name}", "/Annulé {nom}"], messages.Select(row => row.Get<string>("text")));
    }

    private static JsonObject Parse(string json) => JsonNode.Parse(json)!.AsObject();
}
