using System.Collections.Concurrent;

namespace Actors.Permits.Tests.Grains;

public sealed class PermitBatchWriterTests
{
    private static readonly PermitEntry s_entry = new(
        "Ada",
        "Veld",
        new(1990, 1, 1),
        new(2020, 1, 1),
        new(2090, 12, 31)
    );
    private static readonly PermitTerm s_nextTerm = new(new(2091, 1, 1), new(2091, 12, 31));
    private static readonly string[] s_keys =
    [
        .. Enumerable.Range(100_001, 50).Select(number => ManualPermits.GetKey(number)),
    ];

    private readonly DossierCalls _calls = new();

    [Fact]
    public async Task ImportRenewalAndUndos_OfPermitsWithoutCertificates_CallNoGrain()
    {
        await using var cluster = await StartAsync();
        var writer = cluster.Services.GetRequiredService<PermitBatchWriter>();
        var import = Guid.NewGuid();
        var renewal = Guid.NewGuid();

        var entered = await EnterAsync(writer, import);
        var renewed = await writer.RenewAsync(s_keys.Select(key => (key, s_nextTerm)), renewal, s_keys.Length);
        Assert.Empty(await writer.TryUndoImportAsync(s_keys, renewal));
        Assert.Empty(await writer.TryUndoImportAsync(s_keys, import));

        Assert.Equal(SaveDossierStatus.Saved, Assert.Single(entered.Distinct()));
        Assert.Equal(RenewalOutcome.Renewed, Assert.Single(renewed.Distinct()));
        Assert.Empty(_calls.Targets);
        Assert.Null(await cluster.Grains.GetDossierGrain(s_keys[0]).GetAsync());
    }

    [Fact]
    public async Task Grain_ActiveBeforeABatch_SeesItsChanges()
    {
        await using var cluster = await StartAsync();
        var writer = cluster.Services.GetRequiredService<PermitBatchWriter>();
        var grain = cluster.Grains.GetDossierGrain(s_keys[0]);
        Assert.Null(await grain.GetAsync());

        await EnterAsync(writer, Guid.NewGuid());
        Assert.Equal(s_entry.Ends, (await grain.GetAsync())?.Record.Ends);
        await writer.RenewAsync([(s_keys[0], s_nextTerm)], Guid.NewGuid(), importSize: 1);

        Assert.Equal(s_nextTerm.Ends, (await grain.GetAsync())?.Record.Ends);
    }

    [Fact]
    public async Task Renew_OnePermitHasACertificate_CallsOnlyItsGrainAndExtendsTheCertificate()
    {
        await using var cluster = await StartAsync();
        var writer = cluster.Services.GetRequiredService<PermitBatchWriter>();
        var grain = cluster.Grains.GetDossierGrain(s_keys[7]);
        await EnterAsync(writer, Guid.NewGuid());
        await cluster.Grains.GetCampaignGrain("market").ApplyAsync(new CampaignChange("Market"));
        var issued = (await grain.IssueCertificateAsync("market")).Certificate!;
        var certificate = cluster.Grains.GetCertificateGrain(issued.Id);
        var formerEnd = (await certificate.GetAsync())!.ValidityEnd;
        var renewal = Guid.NewGuid();

        await writer.RenewAsync(s_keys.Select(key => (key, s_nextTerm)), renewal, s_keys.Length);

        Assert.True((await certificate.GetAsync())!.ValidityEnd > formerEnd);
        Assert.Equal(grain.GetGrainId(), Assert.Single(_calls.Targets.Distinct()));
        Assert.Equal(s_keys[7], Assert.Single(await writer.TryUndoImportAsync(s_keys, renewal)));
    }

    [Fact]
    public async Task Enter_OneNumberTwiceInABatch_RefusesTheSecond()
    {
        await using var cluster = await StartAsync();
        var writer = cluster.Services.GetRequiredService<PermitBatchWriter>();
        var first = new EnterPermit(s_entry, ImportId: Guid.NewGuid(), ImportSize: 2);
        var second = first with { Entry = s_entry with { LastName = "Okafor" } };

        var statuses = await writer.EnterAsync([(s_keys[0], first), (s_keys[0], second)]);

        Assert.Equal(SaveDossierStatus.Saved, statuses[0]);
        Assert.Equal(SaveDossierStatus.NumberTaken, statuses[1]);
    }

    [Fact]
    public async Task Enter_WhileDoorsScan_WritesFewPermitsInEachTransaction()
    {
        await using var cluster = await StartAsync();
        var writer = cluster.Services.GetRequiredService<PermitBatchWriter>();
        var command = new EnterPermit(s_entry, ImportId: Guid.NewGuid(), ImportSize: 150);
        cluster.Services.GetRequiredService<BulkWriteSize>().RecordScan();

        await writer.EnterAsync(
            Enumerable.Range(100_001, 150).Select(number => (ManualPermits.GetKey(number), command))
        );

        // Each transaction has its own etag.
        var sizes = await cluster
            .Services.GetRequiredService<Tables>()
            .ListAsync<int>(
                "SELECT count(*) FROM permit_case GROUP BY etag ORDER BY min(key)",
                parameters: null,
                TestContext.Current.CancellationToken
            );
        Assert.Equal("64 64 22", string.Join(' ', sizes));
    }

    [Fact]
    public async Task AlertSweep_NoPermitHasAnAlertToChange_CallsNoGrain()
    {
        await using var cluster = await StartAsync();
        await EnterAsync(cluster.Services.GetRequiredService<PermitBatchWriter>(), Guid.NewGuid());

        var changed = await cluster
            .Services.GetRequiredService<AlertSweep>()
            .RunAsync(TestContext.Current.CancellationToken);

        Assert.Equal(0, changed);
        Assert.Empty(_calls.Targets);
    }

    private static Task<List<SaveDossierStatus?>> EnterAsync(PermitBatchWriter writer, Guid import) =>
        writer.EnterAsync(
            s_keys.Select(key => (key, new EnterPermit(s_entry, ImportId: import, ImportSize: s_keys.Length)))
        );

    private async Task<GrainCluster> StartAsync() =>
        await GrainCluster.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(_calls)
        );

    private sealed class DossierCalls : IIncomingGrainCallFilter
    {
        public ConcurrentQueue<GrainId> Targets { get; } = new();

        public Task Invoke(IIncomingGrainCallContext context)
        {
            if (context.Grain is DossierGrain)
            {
                Targets.Enqueue(context.TargetId);
            }

            return context.Invoke();
        }
    }
}
