namespace Actors.Permits.Tests.Grains;

public sealed class PermitUndoTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Undo_OnePermitTimesOutAndTheSiloCrashes_DeletesTheOthersAndFinishesByItself()
    {
        var outage = new DossierOutage();
        await using var cluster = await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(outage)
        );
        var import = Guid.NewGuid();
        var today = DateOnly.FromDateTime(cluster.Clock.GetUtcNow().UtcDateTime);
        var entry = new PermitEntry("Ada", "Veld", new(1990, 1, 1), today, today.AddYears(1));
        string[] keys = [ManualPermits.GetKey(1), ManualPermits.GetKey(2), ManualPermits.GetKey(3)];
        foreach (var key in keys)
        {
            await cluster.Grains.GetDossierGrain(key).EnterAsync(new(entry, ImportId: import, ImportSize: keys.Length));
        }

        await outage.BeginAsync(cluster.Services, cluster.Grains, keys[0]);
        var undo = cluster.Grains.GetPermitUndoGrain(import);
        await undo.StartAsync(keys.Length);
        await Poll.UntilAsync(
            async () => await undo.GetProgressAsync() is { Status: WorkStatus.Retrying },
            Cancellation
        );
        Assert.Equal(new(WorkStatus.Retrying, Processed: 2, Total: 3, Failed: 1), await undo.GetProgressAsync());
        Assert.Equal(keys[0], Assert.Single(await ListRemainingAsync()));

        // Do not call the grain after the restart, so that only its reminder can resume the work.
        await cluster.RestartAsync(graceful: false);
        await outage.EndAsync(cluster.Services);
        await cluster.AdvanceUntilAsync(
            async () => (await ListRemainingAsync()).IsEmpty,
            TimeSpan.FromSeconds(10),
            Cancellation
        );

        Assert.Null(await cluster.Grains.GetDossierGrain(keys[0]).GetAsync());

        ValueTask<ImmutableArray<string>> ListRemainingAsync() =>
            cluster.Services.GetRequiredService<PermitRegister>().ListImportedKeysAsync(import, Cancellation);
    }

    [Fact]
    public async Task Import_WhileAnUndoIsInterrupted_IsRefusedUntilThatHasFinished()
    {
        const string Sheet =
            "Permit number,Last name,DOB,Valid from,Expiry date\n720011,Veld,1990-01-31,2020-01-31,2098-01-31";
        var outage = new DossierOutage();
        await using var api = new PermitApi
        {
            ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(outage),
        };
        using var first = await ImportAsync();
        var undoPath = $"/api/permits/imports/{(await first.ReadJsonAsync())["id"]}/undo";
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await outage.BeginAsync(api.Services, grains, ManualPermits.GetKey(720_011));
        using var interrupted = await api.SendAsync(HttpMethod.Post, undoPath);

        using var early = await ImportAsync();
        await outage.EndAsync(api.Services);
        using var finished = await api.SendAsync(HttpMethod.Post, undoPath);
        using var later = await ImportAsync();

        Assert.Equal(HttpStatusCode.ServiceUnavailable, early.StatusCode);
        Assert.Equal(1, (int?)(await later.ReadJsonAsync())["counts"]!["new"]);

        Task<HttpResponseMessage> ImportAsync() =>
            api.SendAsync(HttpMethod.Post, "/api/permits/import?suggestions=true", Sheet, "text/csv");
    }

    [Fact]
    public async Task ImportRenewalAndUndos_OfManyPermits_ShareTransactions()
    {
        const int Count = 400;
        await using var api = new PermitApi();
        var tables = api.Services.GetRequiredService<Tables>();

        var first = await ImportAsync(api, CreateSheet(Count, year: 2090));
        await AssertSharedAsync(terms: 0);
        var renewal = await ImportAsync(api, CreateSheet(Count, year: 2091));
        await AssertSharedAsync(terms: Count);
        Assert.Equal(Count, await UndoAsync(api, renewal));
        await AssertSharedAsync(terms: 0);
        Assert.Equal(Count, await UndoAsync(api, first));
        Assert.Equal(0, await CountAsync("SELECT count(*) FROM permit_case"));

        async Task AssertSharedAsync(int terms)
        {
            Assert.Equal(Count, await CountAsync("SELECT count(*) FROM permit"));
            Assert.Equal(terms, await CountAsync("SELECT count(*) FROM permit_earlier_term"));

            // Each transaction has its own etag.
            Assert.Equal(Count / BulkWriteSize.Small, await CountAsync("SELECT count(DISTINCT etag) FROM permit_case"));
        }

        ValueTask<int> CountAsync(string sql) => tables.FindAsync<int>(sql, parameters: null, Cancellation);
    }

    [Fact]
    public async Task Import_OutageInTheMiddleOfABatch_SaysHowFarItGotAndIsContinuedAsOneImport()
    {
        var outage = new DossierOutage();
        await using var api = new PermitApi
        {
            ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(outage),
        };
        var grains = api.Services.GetRequiredService<IGrainFactory>();
        await outage.BeginAsync(api.Services, grains, ManualPermits.GetKey(720_225));
        var sheet = CreateSheet(count: 250, year: 2090);

        var problem = await ImportAsync(api, sheet);
        var interrupted = await GetOnlyImportAsync();
        await outage.EndAsync(api.Services);
        var resumed = await ImportAsync(api, sheet);

        Assert.Equal(
            (503, 200, 250),
            ((int?)problem["status"], (int?)problem["processedRows"], (int?)problem["rowCount"])
        );
        Assert.Equal((1, 249), ((int?)resumed["counts"]!["new"], (int?)resumed["counts"]!["unchanged"]));
        Assert.Equal((249, 0, false), interrupted);
        Assert.Equal((250, 0, true), await GetOnlyImportAsync());
        var audit = await api.GetJsonAsync("/api/audit?descending=true");
        Assert.Contains("permits.start_permit_import", audit.ToJsonString(), StringComparison.Ordinal);
        Assert.Equal(250, await UndoAsync(api, resumed));

        async Task<(int Count, int Kept, bool Finished)> GetOnlyImportAsync()
        {
            var import = Assert.Single((await api.GetJsonAsync("/api/permits/imports"))["items"]!.AsArray())!;
            return ((int)import["count"]!, (int)import["keptCount"]!, (bool)import["finished"]!);
        }
    }

    private static string CreateSheet(int count, int year)
    {
        var rows = Enumerable
            .Range(720_001, count)
            .Select(number => $"{number},{CreateName(number)},1990-01-31,{year}-01-01,{year}-12-31");
        return string.Join('\n', rows.Prepend("Permit number,Last name,DOB,Valid from,Expiry date"));

        static string CreateName(int number) =>
            "Veld" + string.Concat($"{number}".Select(digit => (char)('a' + (digit - '0'))));
    }

    private static async Task<JsonNode> ImportAsync(PermitApi api, string sheet)
    {
        using var response = await api.SendAsync(
            HttpMethod.Post,
            "/api/permits/import?suggestions=true",
            sheet,
            "text/csv"
        );
        return await response.ReadJsonAsync();
    }

    private static async Task<int?> UndoAsync(PermitApi api, JsonNode import)
    {
        using var response = await api.SendAsync(HttpMethod.Post, $"/api/permits/imports/{import["id"]}/undo");
        return (int?)(await response.ReadJsonAsync())["count"];
    }

    /// <summary>Gives one permit's writes a conflict, so that it needs its grain, and lets that time out.</summary>
    private sealed class DossierOutage : IIncomingGrainCallFilter
    {
        private GrainId? _dossier;

        public async Task BeginAsync(IServiceProvider services, IGrainFactory grains, string key)
        {
            _dossier = grains.GetDossierGrain(key).GetGrainId();
            var ignore = $"ON permit_case WHEN new.key = '{key}' BEGIN SELECT RAISE(IGNORE); END";
            await services
                .GetRequiredService<Tables>()
                .WriteAsync(
                    $"CREATE TRIGGER no_insert BEFORE INSERT {ignore}; CREATE TRIGGER no_update BEFORE UPDATE {ignore}",
                    parameters: null,
                    Cancellation
                );
        }

        public async Task EndAsync(IServiceProvider services)
        {
            await services
                .GetRequiredService<Tables>()
                .WriteAsync("DROP TRIGGER no_insert; DROP TRIGGER no_update", parameters: null, Cancellation);
            _dossier = null;
        }

        public Task Invoke(IIncomingGrainCallContext context) =>
            context.TargetId == _dossier
                ? Task.FromException(new TimeoutException("The silo did not respond."))
                : context.Invoke();
    }
}
