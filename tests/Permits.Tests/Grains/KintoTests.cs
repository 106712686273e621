using Microsoft.AspNetCore.Http;

namespace Actors.Permits.Tests.Grains;

/// <summary>Tests importing dossiers from a Kinto bucket over real HTTP.</summary>
public sealed class KintoTests(SharedCluster cluster) : IClassFixture<SharedCluster>, IAsyncLifetime
{
    private KintoDouble _kinto = null!;
    private PermitWorld _world = null!;

    public async ValueTask InitializeAsync()
    {
        _kinto = await KintoDouble.StartAsync();
        _world = await cluster.CreateWorldAsync();
        _world.Settings.Source = _kinto.Address;
        _world.Settings.SourceLogin = "wif";
        _world.Settings.SourcePassword = "sécret";
    }

    public async ValueTask DisposeAsync()
    {
        await _world.DisposeAsync();
        await _kinto.DisposeAsync();
    }

    [Fact]
    public async Task Sync_FirstRunReadsAllPages_LaterRunsReadOnlyChanges()
    {
        _kinto.MaxPageSize = 10;
        AddDossiersToKinto(12);
        Assert.Equal((12, null), GetImportedCountAndError(await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)));
        Assert.Equal(2, _kinto.ReceivedQueryStrings.Count);
        var imported = await _world.GetDossierGrain(new SampleDossier().WithNumber(100_000)).GetAsync();
        Assert.Equal([new DossierField("Nationalité", "Britannique")], imported!.Record.Fields);

        _kinto.Put(new SampleDossier().WithNumber(100_005).WithState("refused", _world.Now.AddDays(2)), _world.Now);
        _kinto.Delete(new SampleDossier().WithNumber(100_006), _world.Now);
        Assert.Equal((2, null), GetImportedCountAndError(await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)));
        Assert.Equal(
            DossierState.Refused,
            (await _world.GetDossierGrain(new SampleDossier().WithNumber(100_005)).GetAsync())!.Record.State
        );
        Assert.Null(await _world.GetDossierGrain(new SampleDossier().WithNumber(100_006)).GetAsync());

        Assert.Equal((0, null), GetImportedCountAndError(await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)));
        Assert.Equal(5, _kinto.ReceivedQueryStrings.Count);
    }

    [Theory]
    [InlineData(-15)]
    [InlineData(-3_000)]
    [InlineData(3_000)]
    public async Task Sync_KintosClockIsWrong_AWithdrawnPermitEnds(int offsetMinutes)
    {
        var kintoTime = _world.Now.AddMinutes(offsetMinutes);
        _kinto.InterceptRequest = (_, http) =>
        {
            http.Response.Headers.Date = $"{kintoTime:R}";
            return Task.FromResult(false);
        };
        _kinto.Put(new SampleDossier(), kintoTime);
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        Assert.NotNull(await _world.FindPermitAsync(456_789));

        _kinto.Put(new SampleDossier().WithState("refused", _world.Now.AddDays(2)), kintoTime);
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Null(await _world.FindPermitAsync(456_789));
    }

    [Fact]
    public async Task Sync_ChangeHasTheTimestampOfThePreviousRun_IsRead()
    {
        _kinto.Put(new SampleDossier().WithNumber(100_000), _world.Now);
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        _kinto.PutWithLatestTimestamp(new SampleDossier().WithNumber(100_001));

        Assert.Equal((1, null), GetImportedCountAndError(await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)));
    }

    [Fact]
    public async Task Sync_FirstRun_AppliesADeletionThatWasMissed()
    {
        await _world.SaveDossierAsync(new SampleDossier());
        _kinto.Delete(new SampleDossier(), _world.Now.AddDays(-30));

        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Null(await _world.FindPermitAsync(456_789));
    }

    [Fact]
    public async Task ReadSample_AcceptedDossiers_ListsTheirFieldsOnce()
    {
        AddDossiersToKinto(2);
        var kinto = _world.Cluster.Services.GetRequiredService<KintoSource>();

        var sample = await kinto.ReadSampleAsync(TestContext.Current.CancellationToken);

        Assert.Equal((2, 6), (sample.Records.Length, sample.Fields.Length));
        Assert.Equal(DossierMapping.Default.Ends, sample.Fields[^1]);
    }

    [Fact]
    public async Task Sync_DossiersRecreatedWithNewIds_AreKept()
    {
        AddDossiersToKinto(20);
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        var dossiers = Enumerable.Range(100_000, 20).Select(number => new SampleDossier().WithNumber(number)).ToList();
        dossiers[0].Json["metadata"]!["updated_at"] = 1;
        foreach (var dossier in dossiers)
        {
            _kinto.Delete(dossier, _world.Now);
            dossier.Json["id"] = $"new-{dossier.Key}";
            _kinto.Put(dossier, _world.Now);
        }

        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        await Assert.AllAsync(dossiers, async dossier =>
            Assert.Equal($"new-{dossier.Key}", (await _world.GetDossierGrain(dossier).GetAsync())?.Record.SourceId)
        );
    }

    [Fact]
    public async Task Sync_DeletionOfARecordThatWasAlreadyReplaced_KeepsTheDossier()
    {
        AddDossiersToKinto(1);
        var replacement = new SampleDossier().WithNumber(100_000);
        replacement.Json["id"] = "new";
        replacement.Json["metadata"]!["updated_at"] = 1;
        _kinto.Put(replacement, _world.Now.AddHours(-1));
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        _kinto.Delete(new SampleDossier().WithNumber(100_000), _world.Now);
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Equal("new", (await _world.GetDossierGrain(replacement).GetAsync())?.Record.SourceId);
    }

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"code":503,"errno":201,"error":"Service Unavailable"}""")]
    [InlineData("<html>Maintenance</html>")]
    public async Task Sync_AnErrorComesWithStatus200_FailsAndLeavesTheGapOpen(string body)
    {
        _kinto.InterceptRequest = async (_, http) =>
        {
            await http.Response.WriteAsync(body);
            return true;
        };

        Assert.NotNull((await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)).Error);
        Assert.NotNull(
            await _world
                .Cluster.Services.GetRequiredService<SourceGaps>()
                .FindAsync(TestContext.Current.CancellationToken)
        );
    }

    [Fact]
    public async Task Sync_PageIsTruncated_RequestsEverythingAgain()
    {
        _kinto.MaxPageSize = 10;
        AddDossiersToKinto(12);
        _kinto.InterceptRequest = async (requestIndex, http) =>
        {
            if (requestIndex != 1)
            {
                return false;
            }

            http.Response.ContentType = "application/json";
            await http.Response.WriteAsync("""{"data":[{"ds_key":"123-1""");
            await http.Response.CompleteAsync();
            return true;
        };

        Assert.Contains(
            "truncated",
            RunErrorTexts.Describe((await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)).Error!).ToString(),
            StringComparison.Ordinal
        );
        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Equal(_kinto.ReceivedQueryStrings[0], _kinto.ReceivedQueryStrings[2]);
        Assert.NotNull(await _world.GetDossierGrain(new SampleDossier().WithNumber(100_011)).GetAsync());
    }

    [Fact]
    public async Task Sync_RetryAfterOrBackoffHeader_WaitsBeforeContinuing()
    {
        AddDossiersToKinto(3);
        _kinto.InterceptRequest = (requestIndex, http) =>
        {
            (http.Response.StatusCode, http.Response.Headers.RetryAfter) =
                requestIndex < 2 ? (StatusCodes.Status503ServiceUnavailable, "7") : (StatusCodes.Status200OK, default);
            http.Response.Headers["Backoff"] = "11";
            return Task.FromResult(requestIndex < 2);
        };

        var running = _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        await EndPauseAsync(afterRequest: 1, TimeSpan.FromSeconds(7));
        await EndPauseAsync(afterRequest: 2, TimeSpan.FromSeconds(7));
        await EndPauseAsync(afterRequest: 3, TimeSpan.FromSeconds(11));

        Assert.Equal((3, null), GetImportedCountAndError(await running));
        Assert.Equal(3, _kinto.ReceivedQueryStrings.Count);

        async Task EndPauseAsync(int afterRequest, TimeSpan pause)
        {
            await _world.AdvanceUntilAsync(() =>
                Task.FromResult(_world.Cluster.Clock.HasTimerDueAt(_world.Now + pause))
            );
            Assert.Equal(afterRequest, _kinto.ReceivedQueryStrings.Count);
            _world.Cluster.Clock.Advance(pause);
        }
    }

    [Theory]
    [InlineData("http://{0}/v1/buckets/ds_collector/collections/dossiers/records")]
    [InlineData("//{0}/v1/buckets/ds_collector/collections/dossiers/records")]
    [InlineData("http://kinto.internal//{0}/v1/buckets/ds_collector/collections/dossiers/records")]
    [InlineData("/\\{0}/v1/buckets/ds_collector/collections/dossiers/records")]
    public async Task Sync_NextPageOnAnotherHost_DoesNotContactThatHost(string next)
    {
        await using var otherHost = await KintoDouble.StartAsync();
        AddDossiersToKinto(1);
        _kinto.InterceptRequest = async (requestIndex, http) =>
        {
            http.Response.Headers["Next-Page"] = string.Format(
                System.Globalization.CultureInfo.InvariantCulture,
                next,
                otherHost.Address.Authority
            );
            http.Response.ContentType = "application/json";
            await http.Response.WriteAsync("""{"data":[]}""");
            return requestIndex < 3;
        };

        await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.NotEmpty(_kinto.ReceivedQueryStrings);
        Assert.Empty(otherHost.ReceivedQueryStrings);
    }

    [Fact]
    public async Task Sync_InvalidOrTenMegabyteRecord_DoesNotStopTheRun()
    {
        _kinto.Put("x", """{"id":"x","ds_key":null}""", _world.Now);
        var large = new SampleDossier().WithNumber(100_001);
        large.Json["ds_data"]!["commentaires"]!
            .AsArray()
            .Add(
                System.Text.Json.Nodes.JsonNode.Parse(
                    $$"""{"email":"ada@example.org","created_at":"2026-01-03T10:00:00Z","body":"{{new string('e', 10 << 20)}}"}"""
                )
            );
        _kinto.Put(large, _world.Now);
        _kinto.Put(new SampleDossier().WithNumber(100_002), _world.Now);

        var run = await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);

        Assert.Equal((2, null), GetImportedCountAndError(run));
        Assert.Contains("could not be read", RunNoteTexts.Describe(run.Note!).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sync_RecordOfAStoredDossierBecomesUnreadable_ConfirmsOnlyTheOthers()
    {
        AddDossiersToKinto(2);
        var first = await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        _world.Cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        _kinto.Put("r100000", """{"id":"r100000"}""", _world.Now);

        Assert.NotNull((await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)).Error);

        var confirmations = _world.Cluster.Services.GetRequiredService<PermitConfirmations>();
        var unread = await confirmations.FindForMissingAsync(100_000, TestContext.Current.CancellationToken);
        var other = await confirmations.FindForMissingAsync(100_001, TestContext.Current.CancellationToken);
        Assert.Equal((first.Started, _world.Now), (unread?.AsOf, other?.AsOf));
    }

    [Fact]
    public async Task Sync_RecordWithTooManyValues_IsSkipped()
    {
        var zeros = string.Join(',', Enumerable.Repeat(0, 1_000_000));
        _kinto.Put("x", $$"""{"id":"x","ds_key":"1-2","other":[{{zeros}}]}""", _world.Now);
        AddDossiersToKinto(1);

        Assert.Equal((1, null), GetImportedCountAndError(await _world.RunScheduleAsync(PermitJobs.FetchDossiersJob)));
    }

    [Fact]
    public async Task ReadSample_LargeRecordsAndALoneSurrogate_KeepsOnlyWhatFits()
    {
        var large = $$"""{"other":"{{new string('e', 3 << 20)}}"}""";
        _kinto.InterceptRequest = async (_, http) =>
        {
            http.Response.ContentType = "application/json";
            await http.Response.WriteAsync(
                $$"""{"data":[{"\ud800abcde":1},{{large}},{{large}}]}""",
                http.RequestAborted
            );
            return true;
        };
        var kinto = _world.Cluster.Services.GetRequiredService<KintoSource>();

        var sample = await kinto.ReadSampleAsync(TestContext.Current.CancellationToken);

        Assert.Equal(2, sample.Records.Length);
    }

    private static (long, string?) GetImportedCountAndError(ScheduleRun run) => (run.Done, run.Error);

    private void AddDossiersToKinto(int count)
    {
        foreach (var number in Enumerable.Range(100_000, count))
        {
            _kinto.Put(new SampleDossier().WithNumber(number), _world.Now.AddHours(-1));
        }
    }
}
