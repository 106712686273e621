using static Actors.Tallying.Tests.Api.CampaignWebhook;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the webhook events of tickets. They arrive in order, so each sequence also shows what is not sent.</summary>
public sealed class TicketWebhookTests(SharedApiFactory api) : IAsyncLifetime
{
    private static readonly string[] s_types =
    [
        "ticket_issued",
        "ticket_changed",
        "ticket_renewed",
        "ticket_replaced",
        "ticket_transferred",
        "ticket_blocked",
        "ticket_unblocked",
        "ticket_revoked",
        "ticket_deleted",
        "ticket_erased",
    ];

    private TallyCampaign _campaign = null!;
    private CampaignWebhook _hook = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _campaign = await api.NewCampaignAsync();
        _hook = await CreateAsync(_campaign.StaffClient, _campaign.Slug, s_types);
    }

    public async ValueTask DisposeAsync()
    {
        await _hook.DisposeAsync();
        _campaign.Dispose();
    }

    [Fact]
    public async Task Pass_ThroughItsLifeWithRepeatedRequests_HasOneEventForEachChange()
    {
        using var other = await api.NewCampaignAsync();
        await other.NewCertificateAsync();
        await _campaign.PutAsync(
            "/ticket-types/card",
            new
            {
                policy = "limited",
                max = 2,
                isPass = true,
            }
        );
        var first = Guid.NewGuid().ToString();
        var path = $"/certificates/{first}";
        var topUp = $"{path}/pass/extensions/{Guid.NewGuid()}";

        await RepeatAsync(HttpMethod.Put, path, new { data = new { name = "Ada" }, type = "card" });
        await RepeatAsync(HttpMethod.Put, topUp, new { entries = 5 });
        await RepeatAsync(HttpMethod.Post, $"{topUp}/undo");
        await RepeatAsync(HttpMethod.Patch, path, new { blocked = true, note = "Ask Ada" });
        await RepeatAsync(HttpMethod.Patch, path, new { blocked = false });
        var second = (string?)(await PostAsync($"{path}/replace"))["id"];
        var third = (string?)
            (await PostAsync($"/certificates/{second}/transfer", new { data = new { name = "Bo" } }))["id"];
        await RepeatAsync(HttpMethod.Post, $"/certificates/{third}/revoke");
        await PostAsync($"/certificates/{third}/erasure");

        var events = await _hook.ExpectAsync(
            "ticket_issued apiKey 1",
            "ticket_renewed apiKey 1",
            "ticket_changed apiKey 1",
            "ticket_changed apiKey 1",
            "ticket_blocked apiKey 1",
            "ticket_unblocked apiKey 1",
            "ticket_replaced apiKey 1",
            "ticket_transferred apiKey 1",
            "ticket_revoked apiKey 1",
            "ticket_erased system 1"
        );
        Assert.Equal(
            $$"""[{"certificate":"{{second}}","campaign":"{{_campaign.Slug}}","ticket":"{{first}}","successor":"{{third}}"}]""",
            events[7].Data["items"]!.ToJsonString()
        );
        Assert.Equal(second, GetMember(events[6], "successor"));
        Assert.Equal(third, GetMember(events[^1], "certificate"));
        Assert.All(events, received => Assert.Equal(first, GetMember(received, "ticket")));
        Assert.All(events, received => Assert.DoesNotContain("Ada", received.Body, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Batch_OfMoreThanAThousandTickets_IsReportedInTwoEvents()
    {
        await PostAsync("/certificates/batch", Enumerable.Repeat(new { data = new { name = "Ada" } }, 1_020));

        var first = (await _hook.ReceiveAsync()).Data["items"]!.AsArray().Count;
        Assert.InRange(first, 20, 1_000);
        await _hook.ExpectAsync($"ticket_issued apiKey import {1_020 - first}");
    }

    [Fact]
    public async Task Import_ThatIsUndone_ReportsItsTicketsAsDeleted()
    {
        using var file = new StringContent(
            "Name;Email\nAda Veld;ada@example.org\nBo Kern;bo@example.org",
            Encoding.UTF8,
            "text/csv"
        );
        using var response = await _campaign.StaffClient.PostAsync(
            $"/api/campaigns/{_campaign.Slug}/import".ToUri(),
            file,
            Cancellation
        );

        await PostAsync($"/imports/{(await response.ReadJsonAsync())["id"]}/undo");

        await _hook.ExpectAsync("ticket_issued apiKey import 2", "ticket_deleted apiKey undo 2");
    }

    [Fact]
    public async Task Session_MovedAndCalledOff_ReportsItsTicketsTogether()
    {
        var start = TimeProvider.System.GetUtcNow().AddDays(7);
        var sessionId = (string?)
            (await PostAsync("/sessions", new { start, end = start.AddHours(1) }))["items"]![0]!["id"];
        await PostAsync("/certificates/batch", Enumerable.Repeat(new { data = new { name = "Ada" }, sessionId }, 3));

        await SendAsync(
            HttpMethod.Patch,
            $"/sessions/{sessionId}",
            new { start = start.AddDays(1), end = start.AddDays(1).AddHours(1) }
        );
        await _hook.ExpectAsync("ticket_issued apiKey import 3", "ticket_changed system bulkAction 3");

        await PostAsync($"/sessions/{sessionId}/call-off", new { });
        await _hook.ExpectAsync("ticket_revoked system callOff 3");
    }

    [Fact]
    public async Task Campaign_AnonymisedAndDeleted_ReportsEachRemainingTicketOnce()
    {
        string[] certificateIds = [await _campaign.NewCertificateAsync()];
        await PostAsync("/certificates/batch", Enumerable.Repeat(new { data = new { name = "Ada" } }, 2));
        await PostAsync("/certificates/delete", new { certificateIds });

        await PostAsync("/anonymise", new { confirm = _campaign.Slug });
        await _campaign.StaffClient.GetUntilAsync($"/api/campaigns/{_campaign.Slug}/lifecycle", lifecycle =>
            (string?)lifecycle["stage"] == "anonymised"
        );
        await SendAsync(HttpMethod.Delete, $"?confirm={_campaign.Slug}", body: null);

        await _hook.ExpectAsync(
            "ticket_issued apiKey 1",
            "ticket_issued apiKey import 2",
            "ticket_deleted apiKey bulkAction 1",
            "ticket_erased system bulkAction 2",
            "ticket_deleted system bulkAction 2"
        );
    }

    private async Task RepeatAsync(HttpMethod method, string path, object? body = null)
    {
        await SendAsync(method, path, body);
        await SendAsync(method, path, body);
    }

    private Task<JsonNode> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    private async Task<JsonNode> SendAsync(HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, $"/api/campaigns/{_campaign.Slug}{path}");
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await _campaign.StaffClient.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }
}
