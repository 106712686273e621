using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>A ticket that version 2.2.0 replaces twice, transfers, and replaces for its new holder.</summary>
internal sealed class ReplacedTickets(JsonClient admin, Installation installation)
{
    private const string CampaignPath = "/api/campaigns/play";

    private static readonly string[] s_statuses = ["transferred", "transferred", "transferred", "replaced", "valid"];

    private readonly List<string> _certificates = [];
    private readonly List<Uri> _links = [];
    private string _calendarUid = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string CurrentPath => $"{CampaignPath}/certificates/{_certificates[^1]}";

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await admin.PutAsync(
            CampaignPath,
            new
            {
                name = "Play",
                startDate = "2036-03-16",
                endDate = "2036-03-16",
            }
        );
        var saved = await admin.PostAsync("/qrcode/play/save-certificate", new { data = new { name = "Ada Veld" } });
        await AddAsync((string)saved["data"]!["uuid"]!);
        await ContinueTicketAsync("replace");
        await ContinueTicketAsync("replace");
        await ContinueTicketAsync("transfer", new { data = new { name = "Bo Kern" } });
        await ContinueTicketAsync("replace");
        Assert.Equal(s_statuses, await ReadStatusesAsync());

        // A ticket that was replaced under version 2.1 has kept the calendar UID of that certificate.
        var holdersUid = await ReadCalendarUidAsync();
        installation.Execute(
            "UPDATE tally_certificate SET has_own_document_id = TRUE "
                + "WHERE campaign = 'play' AND holder_id <> certificate"
        );
        _calendarUid = await ReadCalendarUidAsync();
        Assert.NotEqual(holdersUid, _calendarUid);
    }

    public async Task ContinueAsync()
    {
        Assert.Equal(s_statuses, await ReadStatusesAsync());
        Assert.Equal(_calendarUid, await ReadCalendarUidAsync());

        await ContinueTicketAsync("replace");

        Assert.Equal(_calendarUid, await ReadCalendarUidAsync());
        var listed = Assert.Single((await admin.GetAsync($"{CampaignPath}/certificates"))["items"]!.AsArray())!;
        Assert.Equal((_certificates[^1], "Bo Kern"), ((string?)listed["id"], (string?)listed["name"]));
        Assert.Equal(["1 of 0 for 0", "2 of 0 for 0", "3 of 0 for 3", "4 of 0 for 3", "5 of 0 for 3"], ListLineage());

        // A revocation follows the holder's replacements, and stops at the transfer.
        using var revoked = await admin.Http.PostAsync(
            $"{CampaignPath}/certificates/{_certificates[0]}/revoke",
            content: null,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.Conflict, revoked.StatusCode);
        await admin.PostAsync($"{CampaignPath}/certificates/{_certificates[3]}/revoke");
        Assert.True((bool)(await admin.GetAsync(CurrentPath))["revoked"]!);
    }

    private async Task ContinueTicketAsync(string action, object? body = null) =>
        await AddAsync((string)(await admin.PostAsync($"{CurrentPath}/{action}", body))["id"]!);

    private async Task AddAsync(string certificate)
    {
        var saved = await admin.GetAsync($"/qrcode/play/get-certificate/{certificate}");
        _certificates.Add(certificate);
        _links.Add(new((string)saved["data"]!["ticket_url"]!));
    }

    /// <summary>Returns what the page of each certificate says has become of it.</summary>
    private async Task<List<string>> ReadStatusesAsync()
    {
        string[] ends = ["replaced", "transferred"];
        List<string> statuses = [];
        foreach (var link in _links)
        {
            using var response = await admin.Http.GetAsync($"{link.PathAndQuery}&language=en", Cancellation);
            var page = await response.Content.ReadAsStringAsync(Cancellation);
            var end = ends.FirstOrDefault(word => page.Contains($"ticket has been {word}", StringComparison.Ordinal));
            statuses.Add(response.IsSuccessStatusCode ? "valid" : end ?? page);
        }

        return statuses;
    }

    private async Task<string> ReadCalendarUidAsync()
    {
        var link = _links[^1];
        var file = await admin.Http.GetStringAsync($"{link.AbsolutePath}/event.ics{link.Query}", Cancellation);
        return file.Split("\r\n").Single(line => line.StartsWith("UID:", StringComparison.Ordinal));
    }

    /// <summary>Describes each later certificate by the ordinals of itself, its ticket and its holder.</summary>
    private List<string> ListLineage() =>
        installation.Query(
            """
            SELECT c.ordinal || ' of ' || coalesce(t.ordinal, 0) || ' for ' || coalesce(h.ordinal, 0)
            FROM tally_certificate c JOIN tally_certificate t ON t.certificate = c.ticket_id
              JOIN tally_certificate h ON h.certificate = c.holder_id
            WHERE c.campaign = 'play'
            """
        );
}
