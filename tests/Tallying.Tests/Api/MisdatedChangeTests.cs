namespace Actors.Tallying.Tests.Api;

/// <summary>Makes changes while the API's clock is ahead, and scans after it has been corrected.</summary>
public sealed class MisdatedChangeTests(MisdatedChangeTests.ClockApi api)
    : IClassFixture<MisdatedChangeTests.ClockApi>,
        IAsyncLifetime
{
    private readonly TallyCampaign _campaign = new(api, $"c{Guid.NewGuid():N}");
    private TestDoor _door = null!;

    public async ValueTask InitializeAsync()
    {
        await _campaign.PutAsync("", new { name = "Fair" });
        _door = await TestDoor.CreateAsync(_campaign);
    }

    public ValueTask DisposeAsync()
    {
        api.Clock.Offset = TimeSpan.Zero;
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Ask_AfterRulesAndATicketWereEditedAhead_IsDecidedNowByThem()
    {
        var validUntil = api.Clock.GetUtcNow().AddHours(1);
        var ticket = await _campaign.NewCertificateAsync(
            new { data = new { name = "Ada" }, validity_end = validUntil }
        );
        api.Clock.Offset = TimeSpan.FromDays(2);
        await _campaign.PutAsync("/zones/main", new { name = "Hall", policy = "unlimited" });
        await PatchAsync(ticket, new { blocked = true });
        await PatchAsync(ticket, new { blocked = false });

        api.Clock.Offset = TimeSpan.Zero;

        Assert.Equal("admitted", await _door.AskAsync(ticket));

        // The jump has ended the subscription of the silo's cache of rules, which then refreshes itself.
        await Eventually.TrueAsync(async () => await _door.AskAsync(ticket) == "admitted");
        await _campaign.PutAsync("/zones/main", new { name = "Hall", policy = "once" });
        await Eventually.TrueAsync(async () => await _door.AskAsync(ticket) == "duplicate");
    }

    [Fact]
    public async Task OfflineEntry_WithATicketThatWasRevokedAhead_IsAConflict()
    {
        var ticket = await _campaign.NewCertificateAsync();
        api.Clock.Offset = TimeSpan.FromDays(2);
        await _campaign.RevokeAsync(ticket);

        api.Clock.Offset = TimeSpan.Zero;
        await _door.SendAsync(new DoorEvent(ticket, "admitted"));

        Assert.Single((await _campaign.GetAsync("/conflicts"))["items"]!.AsArray());
    }

    [Fact]
    public async Task Exit_AtAScannerThatWasTurnedAroundAhead_IsAccepted()
    {
        var ticket = await _campaign.NewCertificateAsync();
        await _campaign.ChangeReaderAsync(_door.Reader, new { direction = "entry" });
        Assert.Equal("admitted", await _door.AskAsync(ticket));
        api.Clock.Offset = TimeSpan.FromDays(2);
        await _campaign.ChangeReaderAsync(_door.Reader, new { direction = "exit" });

        api.Clock.Offset = TimeSpan.Zero;

        Assert.Equal("left", (string?)(await _door.SendAsync(new DoorEvent(ticket, "ask", "exit")))["answer"]);
    }

    private async Task PatchAsync(string ticket, object changes)
    {
        using var response = await _campaign.StaffClient.PatchAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/certificates/{ticket}",
            changes,
            TestContext.Current.CancellationToken
        );
        response.EnsureSuccessStatusCode();
    }

    public sealed class ClockApi : TallyApi
    {
        internal OffsetClock Clock { get; } = new();

        protected override void AddTestServices(IServiceCollection services)
        {
            base.AddTestServices(services);
            Clock.AddTo(services);
        }
    }
}
