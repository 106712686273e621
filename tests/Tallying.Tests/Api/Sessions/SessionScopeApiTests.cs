namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the property <c>sessions</c>. The event has two weekly sessions.</summary>
public sealed class SessionScopeApiTests(SharedApiFactory api) : IAsyncLifetime
{
    private static readonly DateTimeOffset s_start = new(2130, 1, 4, 12, 0, 0, TimeSpan.Zero);

    private readonly Guid _id = Guid.NewGuid();
    private TallyCampaign _campaign = null!;
    private Guid _sessionId;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Ticket => $"certificates/{_id}";

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        var schedule = api.Services.GetRequiredService<IGrainFactory>().GetEventSessionsGrain(_campaign.Slug);
        TimeWindow[] times =
        [
            new(s_start, s_start.AddHours(1)),
            new(s_start.AddDays(7), s_start.AddDays(7).AddHours(1)),
        ];
        _sessionId = (await schedule.AddAsync([.. times], places: 5)).Sessions[0].Id;
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("every")]
    [InlineData("any")]
    [InlineData(null)]
    public async Task Put_OfAClientThatOmitsSessions_KeepsTheChoice(string? sessions)
    {
        await SendAsync(HttpMethod.Put, Ticket, new { sessions });

        var saved = await SendAsync(HttpMethod.Put, Ticket, new { data = new { name = "Ada" }, sessionId = "" });

        Assert.Equal(sessions, (string?)saved["sessions"]);
    }

    [Fact]
    public async Task Patch_FromOneSessionToEveryAndBack_DropsAndRestoresItsValidity()
    {
        var issued = await SendAsync(HttpMethod.Put, Ticket, new { sessionId = _sessionId });

        var widened = await SendAsync(HttpMethod.Patch, Ticket, new { sessions = "every" });
        var narrowed = await SendAsync(HttpMethod.Patch, Ticket, new { sessionId = _sessionId });

        Assert.Equal("every", (string?)widened["sessions"]);
        Assert.Null(widened["sessionId"] ?? widened["validityStart"] ?? widened["validityEnd"]);
        Assert.Null(narrowed["sessions"]);
        Assert.Equal((string?)issued["validityEnd"], (string?)narrowed["validityEnd"]);
    }

    [Fact]
    public async Task Patch_OfATicketWithItsOwnStart_ChangesOnlyTheChoice()
    {
        var issued = await SendAsync(HttpMethod.Put, Ticket, new { sessions = "any", validityStart = "2130-01-01" });

        var changed = await SendAsync(HttpMethod.Patch, Ticket, new { sessions = "every" });
        var removed = await SendAsync(HttpMethod.Patch, Ticket, new { sessions = "" });

        Assert.Equal("every", (string?)changed["sessions"]);
        Assert.Equal((string?)issued["qrcodeText"], (string?)changed["qrcodeText"]);
        Assert.Null(removed["sessions"]);
    }

    [Theory]
    [InlineData("PUT", "every", true, "not both")]
    [InlineData("PATCH", "any", true, "not both")]
    [InlineData("PUT", "all", false, "must be every or any")]
    public async Task Request_ThatIsUnclear_IsRejected(string method, string sessions, bool hasSession, string error)
    {
        await SendAsync(HttpMethod.Put, Ticket, new { });
        var body = new { sessions, sessionId = hasSession ? $"{_sessionId}" : null };

        var problem = await SendAsync(new(method), Ticket, body, isRejected: true);

        Assert.Contains(error, problem.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Booking_WithSessions_StoresAndShowsThem()
    {
        var tickets = new[] { new { id = _id, sessions = "any" } };

        var booking = await SendAsync(HttpMethod.Post, "bookings", new { reference = "A1", tickets });

        Assert.Equal("any", (string?)booking["tickets"]![0]!["sessions"]);
    }

    [Fact]
    public async Task Batch_WithASessionsColumn_StoresIt()
    {
        using var csv = new StringContent($"id,data.name,sessions\n{_id},Ada,every", Encoding.UTF8, "text/csv");

        using var response = await _campaign.StaffClient.PostAsync(GetUrl("certificates/batch"), csv, Cancellation);

        var saved = await _campaign.StaffClient.GetFromJsonAsync<JsonNode>(GetUrl(Ticket), Cancellation);
        Assert.Equal("every", (string?)saved!["sessions"]);
    }

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, object body, bool isRejected = false)
    {
        using var request = new HttpRequestMessage(method, GetUrl(path)) { Content = JsonContent.Create(body) };
        using var response = await _campaign.StaffClient.SendAsync(request, Cancellation);
        var json = await response.ReadJsonAsync();
        var isAsExpected = isRejected ? response.StatusCode is HttpStatusCode.BadRequest : response.IsSuccessStatusCode;
        Assert.True(isAsExpected, json.ToJsonString());
        return json;
    }

    private Uri GetUrl(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
}
