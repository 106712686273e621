namespace Actors.Tallying.Tests.Grains;

public sealed class EventMoveTests
{
    private const string Slug = TallyWorld.CampaignSlug;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Move_InterruptedHalfway_MovesEachTicketOnce()
    {
        var outage = new CertificateSaveOutage();
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IOutgoingGrainCallFilter>(outage)
        );
        var start = new DateTimeOffset(2037, 3, 17, 0, 0, 0, TimeSpan.Zero);
        var before = new EventDetails("UTC", new(2037, 3, 17), new(2037, 3, 19));
        await world.Cluster.Grains.GetEntryRulesGrain(Slug).ChangeAsync(new(Event: before));
        Guid[] tickets =
        [
            await world.CreateCertificateAsync(start, start.AddDays(1)),
            await world.CreateCertificateAsync(start, start.AddDays(1)),
        ];
        world.AdvanceSeconds(5);
        outage.Start(Slug, afterSaves: 1);

        await GetGrain().StartAsync(new MoveEvent(new("UTC", new(2037, 3, 18), new(2037, 3, 20))));
        await Poll.UntilAsync(async () => await CountMovedAsync() == 1, Cancellation);
        await Poll.UntilAsync(
            async () => await GetGrain().GetProgressAsync() is { Status: WorkStatus.Retrying },
            Cancellation
        );
        Assert.Equal(new(WorkStatus.Retrying, Processed: 1, Total: 2, Failed: 1), await GetGrain().GetProgressAsync());
        await world.Cluster.StopAsync(graceful: false);
        outage.End(Slug);
        await world.Cluster.StartAgainAsync();
        await Poll.UntilAsync(
            async () => await GetGrain().GetProgressAsync() is { Status: WorkStatus.Done },
            Cancellation
        );

        Assert.Equal(2, await CountMovedAsync());

        IEventMoveGrain GetGrain() => world.Cluster.Grains.GetEventMoveGrain(Slug);

        async Task<int> CountMovedAsync()
        {
            var stored = await Task.WhenAll(tickets.Select(id => world.GetCertificateGrain(id).GetAsync()));
            return stored.Count(ticket => ticket!.ValidityStart == start.AddDays(1));
        }
    }
}
