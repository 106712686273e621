namespace Actors.Tallying.Tests.Api;

/// <summary>Tests which events open a ticket's details to a reader that may not search.</summary>
public sealed class PresentedTicketTests(SharedApiFactory api) : IAsyncLifetime
{
    private readonly string _reader = $"{Guid.NewGuid()}";
    private TallyCampaign _campaign = null!;
    private string _ticket = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _ticket = await _campaign.NewCertificateAsync();
        string[] readableMetadata = ["diet"];
        await _campaign.PutAsync(
            "",
            new
            {
                name = "Fair",
                readableMetadata,
                offlineRoster = false,
            }
        );
        await PostAsync(
            "readers",
            new
            {
                name = "Door",
                secret = _reader,
                direction = "both",
            }
        );
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("undo", null)]
    [InlineData("resolve", null)]
    [InlineData("refused", "duplicate")]
    [InlineData("seen", "declined")]
    [InlineData("seen", "unconfirmed")]
    [InlineData("exit", "left")]
    [InlineData("exit", "ask")]
    public async Task ReadMetadata_AfterAnEventThatChangedNothing_IsForbidden(string type, string? answer)
    {
        await SendAsync(_reader, type, answer, related: Guid.NewGuid());

        Assert.Equal(HttpStatusCode.Forbidden, await ReadAsync(_ticket));
    }

    [Theory]
    [InlineData("seen", "ask", HttpStatusCode.Forbidden)]
    [InlineData("resolve", null, HttpStatusCode.Forbidden)]
    [InlineData("exit", "ask", HttpStatusCode.OK)]
    public async Task ReadMetadata_OfAnAttendeeWhoEnteredElsewhere_NeedsTheCheckOut(
        string type,
        string? answer,
        HttpStatusCode expected
    )
    {
        var entry = await SendAsync(await _campaign.NewReaderAsync(), "seen", "ask");

        await SendAsync(_reader, type, answer, entry);

        Assert.Equal(expected, await ReadAsync(_ticket));
    }

    [Fact]
    public async Task ReadMetadata_AfterACheckIn_IsAllowedUntilItIsUndone()
    {
        var entry = await SendAsync(_reader, "seen", "ask");
        Assert.Equal(HttpStatusCode.OK, await ReadAsync(_ticket));

        await SendAsync(_reader, "undo", answer: null, entry);

        Assert.Equal(HttpStatusCode.Forbidden, await ReadAsync(_ticket));
    }

    [Fact]
    public async Task ReadMetadata_OfTheNextHolderOfAScannedTicket_IsForbidden()
    {
        await SendAsync(_reader, "seen", "ask");

        var next = await PostAsync(
            $"certificates/{_ticket}/transfer",
            new { data = new { name = "Bo Kern" }, metadata = new { diet = "vegan" } }
        );

        Assert.Equal(HttpStatusCode.Forbidden, await ReadAsync($"{next["id"]}"));
    }

    [Fact]
    public async Task ReadMetadata_OfAnUnseenTicketWithoutDetails_DoesNotRevealThatItHasNone()
    {
        var plain = await _campaign.NewCertificateAsync(new { data = new { name = "Bo Kern" } });

        Assert.Equal(HttpStatusCode.Forbidden, await ReadAsync(plain));
    }

    private async Task<Guid> SendAsync(string reader, string type, string? answer, Guid? related = null)
    {
        var scan = new
        {
            certificate = _ticket,
            @event = Guid.NewGuid(),
            timestamp = TallyCampaign.UnixSecondsNow,
            type,
            answer,
            related,
        };
        await _campaign.SyncAsync(reader, new { events = new[] { scan } });
        return scan.@event;
    }

    private async Task<HttpStatusCode> ReadAsync(string ticket)
    {
        var path = $"/qrcode/{_campaign.Slug}/read-metadata/{_reader}?certificate={ticket}";
        using var response = await _campaign.AnonymousClient.GetAsync(path.ToUri(), Cancellation);
        return response.StatusCode;
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/{path}",
            body,
            Cancellation
        );
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }
}
