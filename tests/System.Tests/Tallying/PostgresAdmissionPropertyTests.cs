namespace Actors.SystemTests.Tallying;

public sealed class PostgresAdmissionPropertyTests
{
    [Fact]
    public async Task Admission_RandomHistoriesInRandomOrderOnPostgres_MatchesTheOracle()
    {
        var server = await PostgresServer.GetSharedAsync();
        var database = await server.CreateDatabaseAsync($"admission_{Guid.NewGuid():N}");
        await using var silo = await SiloProcess.StartAsync(
            database,
            TestContext.Current.CancellationToken,
            "--Tally:CallTimeout=00:00:20"
        );
        await using var api = new TallyApi { Settings = { ["ConnectionStrings:Actors"] = database } };

        await AdmissionProperty.CheckAsync(api, histories: 40);
    }
}
