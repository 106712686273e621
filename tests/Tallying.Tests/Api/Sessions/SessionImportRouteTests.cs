namespace Actors.Tallying.Tests.Api;

/// <summary>Tests imports and their undo while sessions change. There are two sessions of one place.</summary>
public sealed class SessionImportRouteTests(SharedApiFactory api) : IAsyncLifetime
{
    private const string Ada = "1,Ada Veld,2130-01-04,valid";
    private const string AdaCancelled = "1,Ada Veld,2130-01-04,cancelled";

    private static readonly DateTimeOffset s_start = new(2130, 1, 4, 12, 0, 0, TimeSpan.Zero);

    private TallyCampaign _campaign = null!;
    private Guid _first;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory Grains => api.Services.GetRequiredService<IGrainFactory>();

    private IEventSessionsGrain Schedule => Grains.GetEventSessionsGrain(_campaign.Slug);

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        var added = await Schedule.AddAsync([GetTimes(days: 0), GetTimes(days: 7)], places: 1);
        _first = added.Sessions[0].Id;
    }

    public ValueTask DisposeAsync()
    {
        _campaign.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Import_IntoAPlaceThatIsHeld_WarnsOfOverbooking()
    {
        var signUps = Grains.GetSignUpGrain(_campaign.Slug);
        await signUps.SaveSettingsAsync(new(IsPublished: true), "http://localhost");
        await signUps.SubmitAsync(SignUpForms.Create() with { Sessions = [_first] });

        var preview = await ImportAsync(Ada, "&preview=true");

        Assert.Contains("session_overbooked", preview["warnings"]!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Import_OfNamesIntoACalledOffEventWithoutSessions_IsRefusedInItsPreview()
    {
        _campaign.Dispose();
        _campaign = await api.NewCampaignAsync();
        await Grains.GetEntryRulesGrain(_campaign.Slug).ChangeAsync(new(CallOff: true));
        using var file = new StringContent("Name\nAda Veld", Encoding.UTF8, "text/csv");

        var preview = await PostAsync("import?suggestions=true&preview=true", file);

        Assert.Contains("session_called_off", preview.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Undo_OfARevocationWhosePlaceWasTakenSince_WarnsOfOverbooking()
    {
        await ImportAsync(Ada);
        var import = await ImportAsync(AdaCancelled, "&revoke=true");
        await _campaign.PutAsync(
            $"/certificates/{Guid.NewGuid()}",
            new { data = new { name = "Bo" }, sessionId = _first }
        );

        var preview = await UndoAsync(import, "?preview=true");

        var overbooked = Assert.Single(preview["overbooked"]!.AsArray())!;
        Assert.Equal((_first, 1), ((Guid)overbooked["sessionId"]!, (int)overbooked["excess"]!));
    }

    [Fact]
    public async Task Undo_OfAnAdditionAfterItsSessionHasMoved_RemovesTheTicket()
    {
        var import = await ImportAsync(Ada);
        await MoveFirstSessionAsync();

        Assert.Equal(1, (int)(await UndoAsync(import))["removed"]!);
    }

    [Fact]
    public async Task Undo_OfABlockAfterItsSessionHasMoved_LiftsItAndKeepsTheNewTimes()
    {
        await ImportAsync(Ada);
        var import = await ImportAsync(AdaCancelled);
        await MoveFirstSessionAsync();
        var moved = await GetTicketAsync();

        Assert.Equal(1, (int)(await UndoAsync(import))["restored"]!);

        var restored = await GetTicketAsync();
        Assert.Equal((false, moved.ValidityStart), (restored.Blocked, restored.ValidityStart));
    }

    [Fact]
    public async Task Undo_OfARevocationAfterACallOff_KeepsItAsThePreviewSaid()
    {
        await ImportAsync(Ada);
        var import = await ImportAsync(AdaCancelled, "&revoke=true");
        await Schedule.CallOffAsync(_first, site: "", text: null);

        await AssertKeptAsUnscheduledAsync(import);
    }

    [Fact]
    public async Task Undo_OfAMoveFromASessionThatWasDeleted_KeepsItAsThePreviewSaid()
    {
        await ImportAsync(Ada);
        var import = await ImportAsync("1,Ada Veld,2130-01-11,valid");
        using var deleted = await _campaign.StaffClient.DeleteAsync(GetUrl($"sessions/{_first}"), Cancellation);
        deleted.EnsureSuccessStatusCode();

        await AssertKeptAsUnscheduledAsync(import);
    }

    private static TimeWindow GetTimes(int days) => new(s_start.AddDays(days), s_start.AddDays(days).AddHours(1));

    private async Task AssertKeptAsUnscheduledAsync(JsonNode import)
    {
        var preview = await UndoAsync(import, "?preview=true");
        var report = await UndoAsync(import);

        Assert.Equal("unscheduled", (string?)Assert.Single(report["kept"]!["items"]!.AsArray())!["reason"]);
        Assert.Equal(preview.ToJsonString(), report.ToJsonString());
    }

    /// <summary>Moves the session by a day, and waits until its ticket has followed.</summary>
    private async Task MoveFirstSessionAsync()
    {
        var before = await GetTicketAsync();
        await Schedule.ChangeAsync(_first, new(GetTimes(days: 1)));
        await Poll.UntilAsync(async () => (await GetTicketAsync()).ValidityStart > before.ValidityStart, Cancellation);
    }

    private async Task<CertificateInfo> GetTicketAsync() =>
        Assert.Single(
            await api.Services.GetRequiredService<TicketStore>().ListAsync(_campaign.Slug, since: null, Cancellation)
        );

    private async Task<JsonNode> ImportAsync(string row, string options = "")
    {
        using var file = new StringContent($"Ticket number,Name,Date,Status\n{row}", Encoding.UTF8, "text/csv");
        return await PostAsync($"import?suggestions=true{options}", file);
    }

    private Task<JsonNode> UndoAsync(JsonNode import, string query = "") =>
        PostAsync($"imports/{import["id"]}/undo{query}", content: null);

    private async Task<JsonNode> PostAsync(string path, HttpContent? content)
    {
        using var response = await _campaign.StaffClient.PostAsync(GetUrl(path), content, Cancellation);
        var body = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, body.ToJsonString());
        return body;
    }

    private Uri GetUrl(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
}
