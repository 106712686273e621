using Actors.Privacy;

namespace Actors.Tallying.Tests.Grains;

public sealed class CampaignLifecycleTests(CampaignLifecycleTests.Fixture shared)
    : IClassFixture<CampaignLifecycleTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Erase_WithActiveGrains_AnonymisesAndThenDeletes()
    {
        await using var world = await shared.CreateWorldAsync();
        var grains = world.Cluster.Grains;
        var ticket = await world.CreateCertificateAsync();
        var reader = await world.CreateReaderAsync("Marie");
        await grains.GetReaderGrain(reader).UpdateAsync(new ReaderChange("Marie", "North", ReaderDirection.Both));
        await world.ScanAsync(reader, world.CreateScan(ticket));
        await grains
            .GetCheckOutGrain(world.Slug, zone: null)
            .StartAsync(BulkScanCommand.CreateCheckOut(world.Slug, zone: null));
        var key = Assert.Single((await world.CampaignGrain.GetAsync())!.Keys);

        await grains.GetCampaignGrain(world.Slug).RequestErasureAsync(CampaignErasure.Anonymisation);
        var late = await world.GetCertificateGrain(Guid.NewGuid()).SaveAsync(world.Slug, new());
        Assert.Equal(SaveCertificateStatus.CampaignClosed, late.Status);
        await EraseAsync(world, CampaignErasure.Anonymisation);

        Assert.True(await world.GetCertificateGrain(ticket).GetAsync() is { Erased: true, Data.IsEmpty: true });
        Assert.Null(await grains.GetReaderGrain(reader).ReopenAsync());
        var ended = await world.GetReaderGrain(reader).GetAsync();
        Assert.True(ended is { Name: AnonymousReaders.Name, Gate: null, ValidityEnd: not null });
        Assert.All(await world.ReadScanLogAsync(), scan => Assert.DoesNotMatch("Marie|North", scan.ToString()));
        var statistics = (await world.CampaignGrain.GetStatisticsAsync())!;
        Assert.Equal(AnonymousReaders.Name, Assert.Single(statistics.Readers).ReaderName);
        Assert.Equal(new GateCount("001", 1, 0), Assert.Single(statistics.Counters.Gates));
        Assert.NotEqual(key.KeyId, Assert.Single((await world.CampaignGrain.GetAsync())!.Keys).KeyId);

        // A restore repeats an erasure without the request.
        await EraseAsync(world, CampaignErasure.Deletion);
        await EraseAsync(world, CampaignErasure.Deletion);

        Assert.Null(await world.GetCertificateGrain(ticket).GetAsync());
        Assert.False(await world.Cluster.HasStoredStateAsync(world.GetReaderGrain(reader), "reader"));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.CampaignGrain, "campaign"));
        Assert.False(await world.Cluster.HasStoredStateAsync(world.CampaignGrain, "campaign-zone-counts"));
        Assert.Null(await grains.GetCheckOutGrain(world.Slug, zone: null).GetProgressAsync());
        await world.Cluster.DeactivateAllAsync();
        Assert.Null(await grains.GetCampaignGrain(world.Slug).CreateAsync(Guid.NewGuid(), new CampaignChange("Again")));
    }

    [Fact]
    public async Task Secret_CachedByAnotherProcess_FollowsAnonymisationAndDeletion()
    {
        await using var world = await shared.CreateWorldAsync();
        var secrets = new CertificateSecrets(world.Cluster.Grains, world.Cluster.Clock);
        var before = (await secrets.FindAsync(world.Slug))!.GetAttendeeId("ada@example.org");

        await EraseAsync(world, CampaignErasure.Anonymisation);
        world.AdvanceSeconds(5);
        await Poll.UntilAsync(
            async () => (await secrets.FindAsync(world.Slug))!.GetAttendeeId("ada@example.org") != before,
            Cancellation
        );

        await EraseAsync(world, CampaignErasure.Deletion);
        world.AdvanceSeconds(5);
        await Poll.UntilAsync(async () => await secrets.FindAsync(world.Slug) is null, Cancellation);
    }

    [Fact]
    public async Task Retention_UnusedCampaign_WarnsFirstAndSparesValidTickets()
    {
        await using var world = await shared.CreateWorldAsync();
        var card = await world.CreateCertificateAsync();
        var expired = await world.CreateCertificateAsync(end: world.Now.AddDays(1));
        var valid = await world.CreateCertificateAsync(end: world.Now.AddDays(1_000));

        // The expired ticket goes only once the campaign is used a whole period after its end.
        world.Advance(TimeSpan.FromDays(300));
        await world.CreateCertificateAsync();
        Assert.Null((await ApplyRetentionAsync(world, afterDays: 100)).AnonymiseAt);
        Assert.Empty(await ListErasedAsync(world, card, expired, valid));
        await world.CreateCertificateAsync();
        await ApplyRetentionAsync(world, afterDays: 1);
        Assert.Equal([expired], await ListErasedAsync(world, card, expired, valid));

        // The campaign is overdue, but staff still get their 14 days, and can postpone.
        var warned = await ApplyRetentionAsync(world, afterDays: 400);
        Assert.Equal(world.Now.AddDays(14), warned.AnonymiseAt);
        await world.Cluster.Grains.GetCampaignGrain(world.Slug).PostponeAsync(world.Now.AddDays(60));
        Assert.Null((await ApplyRetentionAsync(world, afterDays: 20)).AnonymiseAt);
        Assert.NotNull((await ApplyRetentionAsync(world, afterDays: 50)).AnonymiseAt);
        Assert.Equal([expired], await ListErasedAsync(world, card, expired, valid));

        Assert.Equal(CampaignStage.Open, (await ApplyRetentionAsync(world, afterDays: 14)).Stage);
        Assert.Equal([card, expired], await ListErasedAsync(world, card, expired, valid));

        Assert.Equal(CampaignStage.Open, (await ApplyRetentionAsync(world, afterDays: 600)).Stage);
        Assert.NotEqual(CampaignStage.Open, (await ApplyRetentionAsync(world, afterDays: 14)).Stage);
    }

    [Fact]
    public async Task Retention_AllTicketsExpired_WarnsByEmailAndAgainAfterDowntime()
    {
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services =>
            {
                RemoveHourlyJob(services);
                services.AddSingleton(new MailOptions { Enabled = true, Host = "mail.example.org" });
            }
        );
        var coordinator = await AddCoordinatorAsync(world, world.Slug);
        var stranger = await AddCoordinatorAsync(world, "gala");
        var expired = await world.CreateCertificateAsync(end: world.Now.AddDays(1));
        world.Advance(TimeSpan.FromDays(60));
        await world.CreateCertificateAsync(end: world.Now.AddDays(1));

        Assert.Null((await ApplyRetentionAsync(world, afterDays: 320)).AnonymiseAt);
        Assert.NotNull((await ApplyRetentionAsync(world, afterDays: 50)).AnonymiseAt);
        await ApplyRetentionAsync(world, afterDays: 1);
        Assert.Equal(1, await CountNoticesAsync(world, coordinator));
        Assert.Equal(0, await CountNoticesAsync(world, stranger));

        var services = world.Cluster.Services;
        var queued = await services
            .GetRequiredService<MailStore>()
            .ClaimDueAsync(world.Now, world.Now, 1, Cancellation);
        var warning = queued.Single().ToWaiting();
        var reviewer = services.GetServices<IMailReviewer>().Single(one => one.CanReview(warning.Mail.Id));
        Assert.NotNull(await reviewer.ReviewAsync(warning, Cancellation));

        var accounts = services.GetRequiredService<StaffAccountStore>();
        await accounts.TrySetRolesAsync(coordinator, [new("tallying", ["gala"])], Cancellation);
        Assert.Null(await reviewer.ReviewAsync(warning, Cancellation));
        await accounts.TrySetRolesAsync(coordinator, [new("tallying", [world.Slug])], Cancellation);

        var afterDowntime = await ApplyRetentionAsync(world, afterDays: 30);
        Assert.Null(await reviewer.ReviewAsync(warning, Cancellation));
        Assert.Equal(world.Now.AddDays(14), afterDowntime.AnonymiseAt);
        Assert.Empty(await ListErasedAsync(world, expired));
        Assert.NotEqual(CampaignStage.Open, (await ApplyRetentionAsync(world, afterDays: 14)).Stage);
    }

    [Fact]
    public async Task Retention_CardsAreVerifiedOrRenewed_KeepsThem()
    {
        await using var world = await shared.CreateWorldAsync();
        var card = await world.CreateCertificateAsync();
        var reader = await world.CreateReaderAsync(tally: false);

        world.Advance(TimeSpan.FromDays(300));
        await world.Cluster.Grains.GetReaderGrain(reader).RecordUseAsync();
        Assert.Null((await ApplyRetentionAsync(world, afterDays: 100)).AnonymiseAt);

        // The card is renewed after retention has read it.
        var due = (await world.GetCertificateGrain(card).GetAsync())!;
        await world
            .GetCertificateGrain(card)
            .SaveAsync(world.Slug, new(Fields: new(due.Data, []), Validity: new(null, world.Now.AddDays(365))));
        var eraser = world.Cluster.Services.GetRequiredService<CertificateEraser>();
        await eraser.AnonymiseAsync(world.Slug, card, due.Revision, Cancellation);
        Assert.Empty(await ListErasedAsync(world, card));
    }

    [Fact]
    public async Task Retention_InAnUnusedSeriesThatGoesOn_CountsFromEachSessionsEnd()
    {
        await using var world = await shared.CreateWorldAsync();
        var services = world.Cluster.Services;
        var period = await services
            .GetRequiredService<RetentionPeriods>()
            .GetAsync(TallyingRetention.Campaigns, Cancellation);
        var start = DateTimeOffset.FromUnixTimeSeconds(world.Now.ToUnixTimeSeconds());
        int[] days = [10, 20, period.Days + 100];
        var added = await world
            .Cluster.Grains.GetEventSessionsGrain(world.Slug)
            .AddAsync(
                [.. days.Select(day => new TimeWindow(start.AddDays(day), start.AddDays(day).AddHours(1)))],
                places: null
            );
        Guid[] ids = [Guid.NewGuid(), Guid.NewGuid()];
        foreach (var (id, session) in ids.Zip(added.Sessions))
        {
            await services
                .GetRequiredService<Tickets>()
                .IssueAsync(world.Slug, new NewTicket(id, new(Name: "Ada", SessionId: session.Id)));
        }

        await ApplyRetentionAsync(world, afterDays: period.Days + 11);

        Assert.Equal([ids[0]], await ListErasedAsync(world, ids));
    }

    /// <summary>The tests erase and apply retention themselves, so the job must not run at the same time.</summary>
    private static void RemoveHourlyJob(IServiceCollection services) =>
        services.Remove(services.Single(service => service.ImplementationType == typeof(LogRetention)));

    private static async Task<string> AddCoordinatorAsync(TallyWorld world, string campaign)
    {
        RoleAssignment[] roles = [new("tallying", [campaign], ExpiresAt: null)];
        var account = new StaffAccount(StaffAccount.CreateId(), $"{campaign}@example.org", "Marie", roles, "stamp")
        {
            PasswordHash = "hash",
        };
        var link = new StaffLink(Guid.NewGuid().ToByteArray(), world.Now.AddDays(1));
        var accounts = world.Cluster.Services.GetRequiredService<StaffAccountStore>();
        Assert.True(await accounts.TryInviteAsync(account, link, Cancellation));
        return account.Id;
    }

    private static async Task<long> CountNoticesAsync(TallyWorld world, string accountId) =>
        await world
            .Cluster.Services.GetRequiredService<Tables>()
            .FindAsync<long>(
                "SELECT count(*) FROM mail WHERE id LIKE @pattern",
                new { pattern = $"{StaffAccount.GetNoticeMailIdPrefix(accountId)}%" },
                Cancellation
            );

    private static Task EraseAsync(TallyWorld world, CampaignErasure erasure)
    {
        var eraser = world.Cluster.Services.GetRequiredService<CampaignEraser>();
        return Poll.UntilAsync(() => eraser.EraseAsync(world.Slug, erasure, Cancellation), Cancellation);
    }

    private static async Task<CampaignLifecycle> ApplyRetentionAsync(TallyWorld world, int afterDays)
    {
        world.Advance(TimeSpan.FromDays(afterDays));
        await world.Cluster.Services.GetRequiredService<CampaignRetention>().ApplyAsync(Cancellation);
        return (await world.CampaignGrain.GetAsync())!.Lifecycle!;
    }

    private static async Task<List<Guid>> ListErasedAsync(TallyWorld world, params Guid[] tickets)
    {
        var certificates = await Task.WhenAll(tickets.Select(id => world.GetCertificateGrain(id).GetAsync()));
        return [.. certificates.Where(certificate => certificate!.Erased).Select(certificate => certificate!.Id)];
    }

    public sealed class Fixture : SharedCluster
    {
        protected override void ConfigureServices(IServiceCollection services) => RemoveHourlyJob(services);
    }
}
