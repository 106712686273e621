using Actors.Permits.Tests.Stores;
using Microsoft.AspNetCore.Http;

namespace Actors.Permits.Tests.Grains;

/// <summary>Tests importing dossiers from the GraphQL API of démarche numérique over real HTTP.</summary>
public sealed class DemarcheTests(SharedCluster cluster) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private DemarcheDouble _source = null!;
    private PermitWorld _world = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private EarlierSourceDossiers Earlier => _world.Cluster.Services.GetRequiredService<EarlierSourceDossiers>();

    public async ValueTask InitializeAsync()
    {
        _source = await DemarcheDouble.StartAsync();
        _world = await cluster.CreateWorldAsync();
        await SaveSettingsAsync(DossierMapping.Default);
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        await _source.DisposeAsync();
    }

    [Fact]
    public async Task Sync_ManyDossiersWithOneTimestamp_ReadsAllPagesAndThenOnlyChanges()
    {
        var dossiers = AddDossiers(120);
        Assert.Equal((120, null), await SyncAsync());
        var permit = (await _world.FindPermitAsync(dossiers[119].Number))!;
        Assert.Equal((new DateOnly(1990, 12, 10), new DateOnly(2026, 7, 14)), (permit.BirthDate, permit.Ends));

        _source.Now += TimeSpan.FromDays(1);
        _source.Put(dossiers[0].WithState("refuse"));
        Assert.Equal((1, null), await SyncAsync());
        var requests = _source.ReceivedVariables.Count;

        Assert.Equal((0, null), await SyncAsync());
        Assert.Equal(requests + 3, _source.ReceivedVariables.Count);
    }

    [Theory]
    [InlineData(-15, 0)]
    [InlineData(-3_000, 1)]
    [InlineData(3_000, 1)]
    [InlineData(15, -15)]
    [InlineData(3_000, -3_000)]
    public async Task Sync_SourceClockIsWrongOrSetBack_AWithdrawnPermitEnds(int offsetMinutes, int minutesLater)
    {
        _source.Now = _world.Now.AddMinutes(offsetMinutes);
        var dossier = AddDossiers(1)[0];
        Assert.Equal((1, null), await SyncAsync());

        _source.Now += TimeSpan.FromMinutes(minutesLater);
        _source.Put(dossier.WithState("en_instruction"));
        await SyncAsync();

        Assert.Null(await _world.FindPermitAsync(dossier.Number));
    }

    [Fact]
    public async Task Sync_DossiersDeletedOrInTheBin_AreRemovedUntilRestored()
    {
        var dossiers = AddDossiers(2);
        await SyncAsync();

        _source.Delete(dossiers[0]);
        _source.MoveToBin(dossiers[1]);
        Assert.Equal((2, null), await SyncAsync());
        Assert.Null(await _world.FindPermitAsync(dossiers[0].Number));
        Assert.Null(await _world.FindPermitAsync(dossiers[1].Number));

        _source.Put(dossiers[1]);
        Assert.Equal((1, null), await SyncAsync());
        Assert.NotNull(await _world.FindPermitAsync(dossiers[1].Number));
    }

    [Fact]
    public async Task Sync_DossiersAtTheEndOfTheSourcesRetention_KeepOnlyGrantedPermits()
    {
        var dossiers = AddDossiers(3);
        await SyncAsync();

        _source.Delete(dossiers[0], "expired");
        _source.MoveToBin(dossiers[1], "expired");
        _source.Delete(dossiers[2].WithState("refuse"), "expired");

        Assert.Equal((1, null), await SyncAsync());
        Assert.NotNull(await _world.FindPermitAsync(dossiers[0].Number));
        Assert.NotNull(await _world.FindPermitAsync(dossiers[1].Number));
        Assert.Null(await _world.FindPermitAsync(dossiers[2].Number));
    }

    [Fact]
    public async Task Sync_DossierSentBackAndReopenedBeforeItsFirstRead_HasItsDepositAndItsFormerDecision()
    {
        var dossier = new DemarcheDossier();
        dossier.Json["traitements"] = JsonNode.Parse(
            """
            [{"event":"refuse","dateTraitement":"2025-12-30T10:00:00Z"},
            {"event":"repasse_en_instruction","dateTraitement":"2026-01-01T09:00:00Z"},
            {"event":"accepte","dateTraitement":"2026-01-03T10:00:00Z"}]
            """
        );
        _source.Put(dossier);

        await SyncAsync();

        var record = (await GetAsync(dossier)).Record;
        Assert.Equal(new DateTimeOffset(2025, 12, 29, 10, 0, 0, TimeSpan.Zero), record.GetSubmittedAt());
        Assert.Equal(new DateTimeOffset(2026, 1, 1, 10, 0, 0, TimeSpan.Zero), record.InitiatedAt);
        var reopening = Assert.Single(record.Reopenings);
        Assert.Equal(TimeSpan.FromHours(47), reopening.ReopenedAt - reopening.DecidedAt);
    }

    [Theory]
    [InlineData(7_100_001, "en_construction", "user_request", 1)]
    [InlineData(7_100_002, "en_construction", "user_removed", 1)]
    [InlineData(7_100_003, "refuse", "expired", 1)]
    [InlineData(7_100_004, "refuse", "instructeur_request", 0)]
    public async Task Sync_DossierDeletedAtTheSource_StaysInThePastUnlessStaffDeletedIt(
        int number,
        string state,
        string reason,
        int expected
    )
    {
        var before = await ReadDecemberAsync();
        var dossier = new DemarcheDossier(number).WithState(state);
        _source.Put(dossier);
        await SyncAsync();

        _source.MoveToBin(dossier, reason);
        Assert.Equal((1, null), await SyncAsync());

        var after = await ReadDecemberAsync();
        Assert.Equal((expected, expected), (after.Submitted - before.Submitted, after.Backlog - before.Backlog));
    }

    [Fact]
    public async Task Sync_AbandonedDossierIsRestored_CountsOnce()
    {
        var dossier = new DemarcheDossier(7_100_005).WithState("en_construction");
        _source.Put(dossier);
        await SyncAsync();
        var before = await ReadDecemberAsync();
        _source.MoveToBin(dossier);
        await SyncAsync();

        _source.Put(dossier);
        Assert.Equal((1, null), await SyncAsync());

        Assert.Equal(PermitSample.ToJson(before), PermitSample.ToJson(await ReadDecemberAsync()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sync_TestDossier_GrantsNoPermit_AndTheRunSaysSo(bool isProcedurePublished)
    {
        var dossier = new DemarcheDossier();
        _source.PublishedAt = isProcedurePublished ? _source.PublishedAt : null;
        _source.Put(isProcedurePublished ? dossier.OnDraftRevision() : dossier);

        var run = await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Null(await _world.FindPermitAsync(dossier.Number));
        Assert.Contains("Test dossiers", RunNoteTexts.Describe(run.Note!).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sync_FromTheStart_DeletesTheStoredTestDossiersThatPublishingDestroyed()
    {
        var dossiers = AddDossiers(3);
        dossiers[2].Json["dateDepot"] = "2026-01-01T11:00:00+01:00";
        _source.Put(dossiers[2]);
        await SyncAsync();

        // The second outlives the source's retention, and the third is in none of the lists while it expires there.
        _source.PublishedAt = new(2025, 12, 31, 8, 0, 0, TimeSpan.Zero);
        _source.Destroy(dossiers[0]);
        _source.Delete(dossiers[1], "expired");
        _source.Destroy(dossiers[2]);
        await _world.Cluster.Services.GetRequiredService<DossierSourceStore>().DeleteCursorAsync(Cancellation);

        Assert.Equal((1, null), await SyncAsync());
        Assert.Null(await _world.FindPermitAsync(dossiers[0].Number));
    }

    [Fact]
    public async Task Sync_MessagesAfterTheDecision_AlertOnlyForAnUnansweredApplicant()
    {
        DemarcheDossier[] dossiers =
        [
            new(7_000_001),
            new DemarcheDossier(7_000_002).WithMessage("ada@example.org", 1).WithMessage("desk@town.example", 2),
            new DemarcheDossier(7_000_003).WithMessage("ada@example.org", 1),
        ];
        Array.ForEach(dossiers, _source.Put);

        await SyncAsync();

        Assert.Empty((await GetAsync(dossiers[0])).Alerts);
        Assert.Empty((await GetAsync(dossiers[1])).Alerts);
        Assert.Equal(AlertCode.MessageAfterAcceptance, Assert.Single((await GetAsync(dossiers[2])).Alerts).Code);
    }

    [Fact]
    public async Task Sync_MappingChanged_ReadsOldDossiersAgain()
    {
        var dossiers = AddDossiers(2);
        _source.Now += TimeSpan.FromDays(1);
        _source.Put(dossiers[1]);
        await SyncAsync();

        var ends = new FieldReference(FieldSection.Annotations, "Renamed since", "Q2hhbXAtNw==");
        await SaveSettingsAsync(DossierMapping.Default with { Ends = ends, AllowsLongPermits = true });

        Assert.Equal((2, null), await SyncAsync());
        var stored = await GetAsync(dossiers[0]);
        Assert.Equal(new DateOnly(2150, 12, 31), stored.Record.Ends);
        Assert.Empty(stored.Alerts);
    }

    [Fact]
    public async Task Sync_AnotherSourceConnected_KeepsEarlierDossiersUntilTheirDeletionIsRequested()
    {
        var dossiers = AddDossiers(2);
        await SyncAsync();
        await _world.SaveDossierAsync(new SampleDossier());
        await using var next = await DemarcheDouble.StartAsync();
        next.Now -= TimeSpan.FromDays(1);
        next.Put(dossiers[1]);
        await SaveSettingsAsync(DossierMapping.Default, next.Address);

        Assert.Equal((1, null), await SyncAsync());
        Assert.NotNull(await _world.FindPermitAsync(dossiers[0].Number));
        var summary = await Earlier.SummarizeAsync(Cancellation);
        Assert.Equal(1, summary.Count);

        Assert.Equal(1L, await Earlier.DeleteAsync(summary.CompleteOrigin!, Cancellation));
        Assert.Equal(0L, await Earlier.DeleteAsync(summary.CompleteOrigin!, Cancellation));
        Assert.Null(await _world.FindPermitAsync(dossiers[0].Number));
        Assert.NotNull(await _world.FindPermitAsync(dossiers[1].Number));
        Assert.NotNull(await _world.FindPermitAsync(456_789));
    }

    [Fact]
    public async Task SummarizeEarlierDossiers_NewSourceNotReadCompletely_OffersNoDeletion()
    {
        var dossier = AddDossiers(1)[0];
        await SyncAsync();
        await using var next = await DemarcheDouble.StartAsync();
        next.Put(dossier);
        var waiting = new EarlierSourceSummary(Count: 1, CompleteOrigin: null);

        await SaveSettingsAsync(DossierMapping.Default, next.Address);
        Assert.Equal(waiting, await Earlier.SummarizeAsync(Cancellation));

        next.InterceptRequest = (_, http) => RespondAsync(http, "{}");
        await SyncAsync();
        Assert.Equal(waiting, await Earlier.SummarizeAsync(Cancellation));

        next.InterceptRequest = (_, _) => Task.FromResult(false);
        next.ChangeResponse = response =>
        {
            if (response["data"]!["demarche"]!["dossiers"]?["nodes"] is JsonArray nodes)
            {
                response["errors"] = JsonNode.Parse("""[{"message":"Invalid value","path":null}]""");
                nodes[0] = null;
            }
        };
        Assert.Contains("failed to return some dossiers (1)", (await SyncAsync()).Error, StringComparison.Ordinal);
        Assert.Equal(waiting, await Earlier.SummarizeAsync(Cancellation));
    }

    [Fact]
    public async Task DeleteEarlierDossiers_SourceChangedBackSinceTheConfirmation_DeletesNothing()
    {
        var dossier = AddDossiers(1)[0];
        await SyncAsync();
        await using var empty = await DemarcheDouble.StartAsync();
        await SaveSettingsAsync(DossierMapping.Default, empty.Address);
        await SyncAsync();
        var confirmed = (await Earlier.SummarizeAsync(Cancellation)).CompleteOrigin;
        Assert.NotNull(confirmed);

        await SaveSettingsAsync(DossierMapping.Default);

        Assert.Null(await Earlier.DeleteAsync(confirmed, Cancellation));
        Assert.NotNull(await _world.FindPermitAsync(dossier.Number));
    }

    [Fact]
    public async Task Save_OnlyTheOriginChanges_KeepsTheRetentionStartAndOutdatesTheListedVersion()
    {
        var sample = new SampleDossier();
        await _world.SaveDossierAsync(sample);
        var grain = _world.GetDossierGrain(sample);
        var before = (await grain.GetAsync())!;
        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));

        await grain.SaveAsync(before.Record with { Origin = "new" }, isBulk: false);

        Assert.False(await _world.Cluster.Grains.GetDossierGrain(sample.Key).DeleteVersionAsync(version: 1));
        var after = (await grain.GetAsync())!;
        Assert.Equal("new", after.Record.Origin);
        Assert.Equal(before.SavedAt, after.SavedAt);
    }

    [Fact]
    public async Task Sync_EveryPageSizeTimesOut_FailsWithTheCause()
    {
        _source.InterceptRequest = (_, http) =>
            RespondAsync(http, DemarcheDouble.CreateError("timeout", "Something broke").ToJsonString());

        Assert.Contains("too slow or too large", (await SyncAsync()).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""{"data":{"demarche":{"dossiers":{"nodes":[""")]
    [InlineData("""{"data":{"demarche":{"dossiers":{"nodes":[],"pageInfo":{"hasNextPage":true,"endCursor":"a"}}}}}""")]
    public async Task Sync_ResponseIsIncompleteOrPagesRepeat_Fails(string body)
    {
        _source.InterceptRequest = (_, http) => RespondAsync(http, body);

        Assert.Contains("incomplete or invalid", (await SyncAsync()).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sync_ErrorInOneDossier_ImportsTheOthersAndRequestsItAgain(bool isNull)
    {
        var dossiers = AddDossiers(2);
        _source.Now += TimeSpan.FromDays(1);
        _source.Put(dossiers[1]);
        _source.ChangeResponse = response =>
        {
            if (response["data"]!["demarche"]!["dossiers"]?["nodes"] is not JsonArray nodes)
            {
                return;
            }

            var path = isNull ? "null" : """["demarche","dossiers","nodes",0,"annotations",1,"date"]""";
            response["errors"] = JsonNode.Parse($$"""[{"message":"Invalid value","path":{{path}}}]""");
            if (isNull)
            {
                nodes[0] = null;
            }
        };

        Assert.Contains("failed to return some dossiers (1)", (await SyncAsync()).Error, StringComparison.Ordinal);
        Assert.Null(await _world.FindPermitAsync(dossiers[0].Number));
        Assert.NotNull(await _world.FindPermitAsync(dossiers[1].Number));
        Assert.Null((await _world.RunScheduleAsync(PermitJobs.EvaluateAlertsJob)).Error);

        _source.ChangeResponse = _ => { };
        Assert.Equal((1, null), await SyncAsync());
    }

    [Fact]
    public async Task Sync_ResponseIsTooLarge_AsksForFewerDossiers()
    {
        AddDossiers(1);
        _source.InterceptRequest = async (index, http) =>
            index == 0 && await RespondAsync(http, new string(' ', DemarcheClient.MaxResponseBytes + 1));

        Assert.Equal((1, null), await SyncAsync());
        Assert.Equal([50, 25], _source.ReceivedVariables.Take(2).Select(variables => (int)variables["first"]!));
    }

    [Fact]
    public async Task Sync_ResponseHasTooManyValues_AsksForFewerDossiers()
    {
        AddDossiers(1);
        var body = $$"""{"data":[{{string.Join(',', Enumerable.Repeat(0, 1_000_000))}}]}""";
        _source.InterceptRequest = async (index, http) => index == 0 && await RespondAsync(http, body);

        Assert.Equal((1, null), await SyncAsync());
    }

    [Fact]
    public async Task Sync_RateLimited_WaitsUntilTheResetBySourceTime()
    {
        _source.Now = _world.Now.AddHours(5);
        AddDossiers(1);
        _source.InterceptRequest = (index, http) =>
        {
            if (index == 0)
            {
                http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
                http.Response.Headers["RateLimit-Reset"] = $"{_source.Now.ToUnixTimeSeconds() + 37}";
            }

            return Task.FromResult(index == 0);
        };

        var running = SyncAsync();
        await _world.AdvanceUntilAsync(() =>
            Task.FromResult(_world.Cluster.Clock.HasTimerDueAt(_world.Now.AddSeconds(37)))
        );
        Assert.Single(_source.ReceivedVariables);
        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(37));

        Assert.Equal((1, null), await running);
    }

    private async Task<Figures> ReadDecemberAsync()
    {
        var figures = _world.Cluster.Services.GetRequiredService<FigureStore>();
        return (await figures.SumDossiersAsync([new(new(2025, 12, 1), new(2025, 12, 31))], Cancellation))[0];
    }

    private static async Task<bool> RespondAsync(HttpContext http, string body)
    {
        await http.Response.WriteAsync(body, http.RequestAborted);
        return true;
    }

    private Task SaveSettingsAsync(DossierMapping mapping, Uri? site = null) =>
        _world
            .Cluster.Services.GetRequiredService<DossierSourceStore>()
            .SaveAsync(
                new DemarcheConnection(site ?? _source.Address, DemarcheDouble.ProcedureNumber, DemarcheDouble.Token),
                mapping,
                Cancellation
            );

    private List<DemarcheDossier> AddDossiers(int count)
    {
        var dossiers = Enumerable.Range(7_000_001, count).Select(number => new DemarcheDossier(number)).ToList();
        dossiers.ForEach(_source.Put);
        return dossiers;
    }

    private async Task<DossierInfo> GetAsync(DemarcheDossier dossier) =>
        (await _world.Cluster.Grains.GetDossierGrain(dossier.Key).GetAsync())!;

    private async Task<(long Done, string? Error)> SyncAsync()
    {
        var run = await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        return (run.Done, run.Error is null ? null : RunErrorTexts.Describe(run.Error).ToString());
    }
}
