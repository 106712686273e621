namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests walk-ins across a crash. API tests cover everything else.</summary>
public sealed class WalkInTests
{
    private const string Slug = TallyWorld.CampaignSlug;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task IssueAndVoid_InterruptedByACrash_AreCompletedAfterTheRestart()
    {
        var filter = new FailureFilter();
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(filter)
        );
        var desk = await CreateDeskAsync(world);
        var rogue = await CreateDeskAsync(world);
        var interrupted = Guid.NewGuid();
        var healthy = Guid.NewGuid();
        var broken = Guid.NewGuid();
        var halfReplaced = Guid.NewGuid();
        await Task.WhenAll(IssueAsync(rogue, healthy), IssueAsync(rogue, broken), IssueAsync(rogue, halfReplaced));

        // Interrupt a walk-in after its claim, and a replacement after it has revoked the lost certificate.
        filter.FailsSigning = true;
        await Assert.ThrowsAsync<InvalidOperationException>(() => IssueAsync(desk, interrupted));
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            world.Cluster.Grains.GetTicketReplacementGrain(halfReplaced).ReplaceAsync(Slug)
        );
        filter.FailsSigning = false;
        filter.Broken = world.GetCertificateGrain(broken).GetGrainId();
        await GetVoidGrain().StartAsync(BulkScanCommand.CreateVoid(Slug, rogue, since: null));
        await Poll.UntilAsync(() => HasStatusAsync(WorkStatus.Retrying), Cancellation);

        var stalled = (await GetVoidGrain().GetProgressAsync())!;
        Assert.Equal(2, stalled.RevokedWalkIns);
        Assert.Equal(1, stalled.Failed);
        var replacement = await world.Cluster.Grains.GetTicketReplacementGrain(halfReplaced).ReplaceAsync(Slug);
        Assert.True(await IsRevokedAsync(replacement!.Value));

        await world.Cluster.RestartAsync(graceful: false);
        filter.Broken = null;
        var addedAfterTheVoid = Guid.NewGuid();
        await IssueAsync(rogue, addedAfterTheVoid);
        await world.Cluster.AdvanceUntilAsync(() => IsRevokedAsync(broken), TimeSpan.FromSeconds(10), Cancellation);
        await Poll.UntilAsync(() => HasStatusAsync(WorkStatus.Done), Cancellation);

        Assert.Equal(3, (await GetVoidGrain().GetProgressAsync())!.RevokedWalkIns);
        Assert.False(await IsRevokedAsync(addedAfterTheVoid));
        Assert.Equal(IssueWalkInStatus.UuidInUse, await IssueAsync(rogue, interrupted));
        Assert.Equal(IssueWalkInStatus.Issued, await IssueAsync(desk, interrupted));
        Assert.False(await IsRevokedAsync(interrupted));

        Task<IssueWalkInStatus> IssueAsync(Guid reader, Guid certificate) =>
            world.Cluster.Grains.GetCertificateGrain(certificate).IssueWalkInAsync(new(Slug, reader, "Ada"));

        IBulkScanGrain GetVoidGrain() => world.Cluster.Grains.GetVoidGrain(Slug, ReaderRules.GetPublicId(rogue));

        async Task<bool> HasStatusAsync(WorkStatus status) =>
            (await GetVoidGrain().GetProgressAsync())?.Status == status;

        async Task<bool> IsRevokedAsync(Guid certificate) =>
            (await world.GetCertificateGrain(certificate).GetAsync())!.Revoked;
    }

    private static async Task<Guid> CreateDeskAsync(TallyWorld world)
    {
        var reader = await world.CreateReaderAsync();
        await world.Cluster.Grains.GetReaderGrain(reader).UpdateAsync(new ReaderChange("Desk", WalkIns: true));
        return reader;
    }

    /// <summary>Fails the signing of certificates, and the revocation of one certificate.</summary>
    private sealed class FailureFilter : IIncomingGrainCallFilter
    {
        public bool FailsSigning { get; set; }

        public GrainId? Broken { get; set; }

        public Task Invoke(IIncomingGrainCallContext context)
        {
            var fails =
                (FailsSigning && context.MethodName == nameof(ICampaignGrain.SignAsync))
                || (context.TargetId == Broken && context.MethodName == nameof(ICertificateGrain.RevokeAsync));
            return fails ? Task.FromException(new InvalidOperationException("The call failed.")) : context.Invoke();
        }
    }
}
