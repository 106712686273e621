namespace Actors.SystemTests.Privacy;

/// <summary>
/// Plants a marker in every personal field, erases one person through the privacy routes, and searches everything that
/// the installation has written. The browser test <c>ErasureTests</c> searches a phone's IndexedDB.
/// </summary>
public sealed class ErasureMarkerTests
{
    private const string OldBackup = "old.backup";

    [Fact]
    public Task Erasure_OnSqliteDespiteAKillAndARestore_LeavesNoMarker() =>
        AssertErasureIsCompleteAsync(database: null);

    [Fact]
    public async Task Erasure_OnPostgresDespiteAKillAndARestore_LeavesNoMarker()
    {
        Prerequisites.Require(Prerequisite.PostgreSql);
        var server = await PostgresServer.GetSharedAsync();

        await AssertErasureIsCompleteAsync(await server.CreateDatabaseAsync());
    }

    private static async Task AssertErasureIsCompleteAsync(string? database)
    {
        var isPostgres = database is not null;
        await using var scenario = await MarkerScenario.StartAsync();
        await using var installation = new InspectedInstallation(scenario, database);
        await installation.StartAsync();
        var before = await scenario.PlantAsync(installation.Api.BaseAddress, installation.ReadAsync, isPostgres);
        var counts = await scenario.ReadCountsAsync();
        MarkerAssert.Kept(await installation.BackUpAsync(OldBackup), scenario.Ada);
        await AssertRawBytesHaveMarkersAsync(installation, scenario.Ada, isPostgres);

        await EraseAndKillAsync(scenario, installation, await FindAndExportAsync(scenario));
        var after = await RestartAndAssertErasedAsync();
        MarkerAssert.NoProblems(
            from place in MarkerAssert.ListPlaces(StorageKind.Deleted, isPostgres)
            where after.CountRows(place) == 0 || after.CountRows(place) >= before.CountRows(place)
            select $"{place} had {before.CountRows(place)} rows, and now has {after.CountRows(place)}."
        );
        var newBackup = await installation.BackUpAsync("new.backup");
        MarkerAssert.Gone(newBackup, scenario.Ada);
        MarkerAssert.Kept(newBackup, scenario.Grace);

        await installation.KillAsync();
        await installation.RestoreAsync(OldBackup);
        await RestartAndAssertErasedAsync();

        async Task<StoredData> RestartAndAssertErasedAsync()
        {
            await installation.StartAsync();
            await scenario.WaitForErasuresAsync();
            var data = await installation.ReadEverythingAsync();
            MarkerAssert.Gone(data, scenario.Ada);
            MarkerAssert.HashesGone(before, data, scenario.Ada);
            MarkerAssert.Kept(data, scenario.Grace, scenario.Volunteer, scenario.Subscriber);
            Assert.Equal(counts, await scenario.ReadCountsAsync());
            return data;
        }
    }

    /// <summary>Shows that the search also sees the raw files or the dump, and not only the rows.</summary>
    private static async Task AssertRawBytesHaveMarkersAsync(
        InspectedInstallation installation,
        MarkedPerson person,
        bool isPostgres
    )
    {
        var data = await installation.ReadEverythingAsync();
        var places = data.Find(person.Prefix).Select(hit => hit.Place).ToList();
        string[] expected = isPostgres ? ["dump"] : ["file actors.db", "file state.db", "file files/"];
        Assert.All(expected, start =>
            Assert.Contains(places, place => place.StartsWith(start, StringComparison.Ordinal))
        );
    }

    /// <returns>The request body that selects the person's records.</returns>
    private static async Task<object> FindAndExportAsync(MarkerScenario scenario)
    {
        var found = await scenario.PostAsync("/api/privacy/search", new { term = scenario.Ada.Prefix });
        Assert.True((bool)found["complete"]!, found.ToJsonString());
        var records =
            from matches in found["groups"]!.AsArray()
            from match in matches!["records"]!.AsArray()
            select new { kind = (string?)matches!["kind"], id = (string?)match!["id"] };
        var selection = new { records = records.ToList() };

        var export = new StoredData();
        export.Add("export", (await scenario.PostAsync("/api/privacy/export", selection)).ToJsonString());
        MarkerAssert.NoProblems(
            from marker in scenario.Ada.ExportedMarkers
            where !export.Find(marker).Any()
            select $"{marker} is not exported."
        );
        Assert.Empty(export.Find(scenario.Grace.Prefix));
        return selection;
    }

    /// <summary>Kills the processes while the erasure of a meeting waits for the BigBlueButton server.</summary>
    private static async Task EraseAndKillAsync(
        MarkerScenario scenario,
        InspectedInstallation installation,
        object selection
    )
    {
        var earlierCalls = scenario.Bbb.GetCallCount("end");
        scenario.Bbb.Fault = BbbFault.NoResponse;
        var report = await scenario.PostAsync("/api/privacy/erasures", selection);
        Assert.True((bool)report["pending"]!);
        await Eventually.TrueAsync(() => scenario.Bbb.GetCallCount("end") > earlierCalls);

        await installation.KillAsync();
        scenario.Bbb.Fault = BbbFault.None;
    }
}
