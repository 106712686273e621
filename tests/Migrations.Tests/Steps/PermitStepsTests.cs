namespace Actors.Migrations.Tests.Steps;

public sealed class PermitStepsTests
{
    private static readonly DateTimeOffset s_savedAt = OldDatabase.Now.AddDays(-3);

    [Theory]
    [InlineData(0, "{}", "{}")]
    [InlineData(1, "{}", """{"transferredAt":"2027-01-05T12:00:00+00:00"}""")]
    [InlineData(1, """{"transferredAt":"2026-06-01T00:00:00Z"}""", """{"transferredAt":"2026-06-01T00:00:00Z"}""")]
    [InlineData(1, "{", "{")]
    public void Transfer_WithoutATime_GetsThatOfTheLastChange(int transfers, string record, string expected)
    {
        using var database = new OldDatabase("3.0/230-permits-transfers");
        AddPermit(database, record);
        database.Data.Execute("UPDATE permit_case SET transfers = @transfers", new { transfers });

        database.RunStep();

        Assert.Equal(expected, database.Data.Scalar<string>("SELECT record FROM permit_case"));
    }

    /// <param name="withdrawnOn">A day in June. The imports a, b and c were on the 10th, the 20th and the 30th.</param>
    [Theory]
    [InlineData(null, "z", "a b c")]
    [InlineData(15, "z a", "b c")]
    [InlineData(25, "z a b", "c")]
    [InlineData(30, "z a b c", "")]
    public void Imports_BeforeAWithdrawal_CanNoLongerBeUndone(int? withdrawnOn, string closed, string open)
    {
        using var database = new OldDatabase("3.0/231-permits-withdrawn-imports");
        var document = JsonNode.Parse(
            """
            {"formerImports":["z"],"imports":[
              {"importId":"a","at":"2026-06-10T00:00:00Z"},
              {"importId":"b","at":"2026-06-20T00:00:00Z","replaced":{}},
              {"importId":"c","at":"2026-06-30T00:00:00Z","replaced":{}}]}
            """
        )!;
        document["withdrawnAt"] = withdrawnOn is null ? null : $"2026-06-{withdrawnOn}T12:00:00Z";
        AddPermit(database, document.ToText());
        database.Data.Execute(
            "UPDATE permit_case SET withdrawn = @isWithdrawn, import_id = 'c', imported_at = 1",
            new { isWithdrawn = withdrawnOn is not null }
        );

        database.RunStep();

        var row = Assert.Single(database.Data.Query("SELECT record, import_id, imported_at FROM permit_case"));
        var stored = row.Get<JsonObject>("record");
        var imports = stored["imports"]?.AsArray() ?? [];
        Assert.Equal(closed, string.Join(' ', stored["formerImports"]!.AsArray()));
        Assert.Equal(open, string.Join(' ', imports.Select(step => step!["importId"])));
        Assert.Equal(
            open is "" ? (null, null) : ("c", 1),
            (row.Get<string?>("import_id"), row.Get<int?>("imported_at"))
        );
    }

    [Fact]
    public void Sources_GetTheTimeOfTheirLastCompleteRead_OrElseOfTheirLastDossier()
    {
        using var database = new OldDatabase("3.0/460-permits-source-readings");
        database.Data.Execute(
            """
            INSERT INTO permit_source_cursor (name, fingerprint, complete_origin, read_until) VALUES ('source', '', 'a', 9)
            """
        );
        database.Data.Insert(
            "permit_case",
            "key, origin, saved_at, withdrawn, version, group_id, group_label, state, record",
            [
                ["1-1", "a", 1, false, 1, "", "", 3, "{}"u8.ToArray()],
                ["2-1", "b", 2, false, 1, "", "", 3, "{}"u8.ToArray()],
                ["2-2", "b", 3, true, 1, "", "", 3, "{}"u8.ToArray()],
                ["3-1", null, 4, false, 1, "", "", 3, "{}"u8.ToArray()],
            ]
        );

        database.RunStep();

        var rows = database.Data.Query("SELECT origin, current_until FROM permit_source_reading ORDER BY origin");
        Assert.Equal(["a 9", "b 2"], rows.Select(row => $"{row["origin"]} {row["current_until"]}"));
    }

    [Theory]
    [InlineData("Date de fin  APT", """{"case":{}}""")]
    [InlineData("Fin de la concession", """{"case":{"allowsLongPermit":true,"skipsAlertMails":true}}""")]
    public void Dossiers_OfAnotherProcedure_LoseTheRulesOfWorkPermits(string lastDayLabel, string expected)
    {
        using var database = new OldDatabase("3.0/461-permits-other-procedures");
        database.Data.Execute(
            "INSERT INTO permit_source (name, mapping) VALUES ('source', @mapping)",
            new { mapping = $$$"""{"ends":{"label":"{{{lastDayLabel}}}"}}""" }
        );
        AddPermit(database, """{"case":{}}""");
        database.Data.Execute("UPDATE permit_case SET key = '1-1'");

        database.RunStep();

        Assert.Equal(expected, database.Data.Scalar<string>("SELECT record FROM permit_case"));
    }

    private static void AddPermit(OldDatabase database, string record) =>
        database.Data.Insert(
            "permit_case",
            "key, version, saved_at, group_id, group_label, state, record",
            [
                ["manual_1", 1, s_savedAt, "manual", "", 3, Encoding.UTF8.GetBytes(record)],
            ]
        );
}
