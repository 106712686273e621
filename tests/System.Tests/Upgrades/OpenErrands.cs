using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>
/// A staff account, a print job, a meeting, notifications and permits that are created under version 2.2.0 and used
/// after the upgrade.
/// </summary>
internal sealed class OpenErrands(JsonClient admin, Installation installation, OtherServers servers) : IDisposable
{
    private const string StaffEmail = "ada@example.org";
    private const string StaffPassword = "violet tractor under rain";
    private const string MeetingName = "Rendez-vous";
    private const int FirstDossier = 500_000;
    private const int DossierCount = 20;

    /// <summary>The mail server defers the first email to an address that starts with "later".</summary>
    private const string DeferredEmail = "later@example.org";

    private readonly byte[] _document = PdfBuilder.WithPageCount(3);
    private readonly HttpClient _browser = new(new SocketsHttpHandler { AllowAutoRedirect = false });
    private readonly PushDevice _device = servers.Push.Subscribe();
    private string _pin = "";
    private string _terminalToken = "";
    private JsonNode _meeting = new JsonObject();
    private string _personalLink = "";
    private List<string> _permits = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await CreateStaffAccountAsync();

        var member = new
        {
            username = "Иванов",
            union_number = "1015",
            student_number = "77",
        };
        await admin.PostAsync("/print/is_union_member", new { users = new[] { member } });
        _pin = await UploadAsync();
        _terminalToken = (string)(await admin.PostAsync("/api/print/terminals", new { name = "Hall" }))["token"]!;

        foreach (var number in Enumerable.Range(FirstDossier, DossierCount))
        {
            var dossier = new SampleDossier().WithNumber(number);
            await admin.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        }

        _permits = await CheckPermitsAsync();
        await QueueNotificationsAsync();
        await CreateMeetingWithLinksAsync();
    }

    public async Task FinishAsync()
    {
        using var otherBrowser = new HttpClient();
        using var console = await _browser.GetAsync(new Uri(admin.Address, "/console/campaigns"), Cancellation);
        Assert.Equal(HttpStatusCode.OK, console.StatusCode);
        using var form = new FormUrlEncodedContent([new("email", StaffEmail), new("password", StaffPassword)]);
        using var signIn = await otherBrowser.PostAsync(
            new Uri(admin.Address, "/console/sign-in/password"),
            form,
            Cancellation
        );
        Assert.Equal(HttpStatusCode.OK, signIn.StatusCode);

        await PrintAsync(_pin, await UploadAsync());
        Assert.Equal(_permits, await CheckPermitsAsync());

        Assert.Equal($"{_meeting["join_user_url"]}", $"{(await CreateMeetingAsync())["join_user_url"]}");
        await admin.Http.GetStringAsync((string)_meeting["join_user_url"]!, Cancellation);
        await admin.Http.GetStringAsync(_personalLink, Cancellation);
        var participants = Assert.Single(servers.Bbb.Conferences.Values).Participants;
        Assert.Equal(["Ada", "marie"], participants.Select(participant => participant.Name));

        // After each queue has drained, a new item must be the next to arrive. Otherwise an old one was repeated.
        Assert.Equal(DeferredEmail, await ReceiveMailAsync());
        await InviteAsync("noor", "noor@example.org");
        Assert.Equal("noor@example.org", await ReceiveMailAsync());

        string[] pushed = [await ReceivePushAsync(), await ReceivePushAsync()];
        Assert.Single(pushed, text => text.Contains("permit-ready", StringComparison.Ordinal));
        Assert.Single(pushed, text => text.Contains(MeetingName, StringComparison.Ordinal));
        await NotifyAsync("permit-sent");
        Assert.Contains("permit-sent", await ReceivePushAsync(), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _browser.Dispose();
        _device.Dispose();
    }

    private async Task CreateStaffAccountAsync()
    {
        var roles = new[] { new { role = "admin", campaigns = Array.Empty<string>() } };
        var invitation = await admin.PostAsync(
            "/api/staff",
            new
            {
                email = StaffEmail,
                name = "Ada Lovelace",
                roles,
            }
        );
        var secret = new Uri((string)invitation["url"]!).Fragment[1..];
        using var form = new FormUrlEncodedContent([new("secret", secret), new("password", StaffPassword)]);
        using var response = await _browser.PostAsync(new Uri(admin.Address, "/console/link"), form, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>Leaves one notification that was delivered, and one that the push service did not accept.</summary>
    private async Task QueueNotificationsAsync()
    {
        var userToken = await admin.PostAsync("/api/users/ada/tokens");
        using var user = new JsonClient(admin.Address, (string)userToken["token"]!);
        await user.PostAsync("/push/subscriptions", _device.ToJson());
        await NotifyAsync("application-received");
        Assert.Contains("application-received", await ReceivePushAsync(), StringComparison.Ordinal);
        await installation.WaitForRowAsync("push_delivery WHERE state = 2");

        servers.Push.OnRequest = (_, response) =>
        {
            response.StatusCode = (int)HttpStatusCode.InternalServerError;
            return Task.CompletedTask;
        };
        await NotifyAsync("permit-ready");
        await installation.WaitForRowAsync("push_delivery WHERE state = 1");
    }

    private Task<JsonNode> NotifyAsync(string id) =>
        admin.PostAsync(
            "/api/notifications",
            new
            {
                id,
                user = "ada",
                origin = "permits",
                summary = id,
            }
        );

    /// <summary>Leaves one invitation that was sent, one that is queued, and a reminder that is not due yet.</summary>
    private async Task CreateMeetingWithLinksAsync()
    {
        await admin.PostAsync(
            "/api/meetings/servers",
            new
            {
                name = "visio",
                url = servers.Bbb.Address,
                secret = servers.Bbb.Secret,
            }
        );
        _meeting = await CreateMeetingAsync();
        var opensAt = TimeProvider.System.GetUtcNow().AddHours(2);
        await AddLinkAsync(
            new
            {
                id = "ada",
                name = "Ada",
                user = "ada",
                not_before = opensAt,
            }
        );

        _personalLink = await InviteAsync("marie", "marie@example.org");
        Assert.Equal("marie@example.org", await ReceiveMailAsync());
        await InviteAsync("paul", DeferredEmail);
        await installation.WaitForRowAsync("mail WHERE id LIKE 'meeting-%' AND state = 1 AND last_error IS NOT NULL");

        // A meeting with personal links has a key in its shared link.
        _meeting = await CreateMeetingAsync();
    }

    private async Task<JsonNode> CreateMeetingAsync()
    {
        var request = new
        {
            name = MeetingName,
            idempotent_id = "form-1234",
            user_full_name = "Ada",
        };
        return (await admin.PostAsync("/bbb/visio/meeting/", request))["data"]!;
    }

    private Task<string> InviteAsync(string name, string email) =>
        AddLinkAsync(
            new
            {
                id = name,
                name,
                email,
                invite = true,
            }
        );

    private async Task<string> AddLinkAsync(object link) =>
        (string)(await admin.PostAsync($"/bbb/visio/meeting/{_meeting["guid"]}/links/", link))["data"]!["url"]!;

    /// <summary>Returns the recipient of the next invitation. Security notices are skipped.</summary>
    private async Task<string> ReceiveMailAsync()
    {
        while (true)
        {
            var mail = await servers.Mail.WaitForNextMailAsync();
            if (((string)mail["subject"]!).Contains(MeetingName, StringComparison.Ordinal))
            {
                return (string)mail["to"]![0]!;
            }
        }
    }

    private async Task<string> ReceivePushAsync()
    {
        var message = servers.Push.WaitForNextMessageAsync(Cancellation).AsTask();
        return (await message.WaitAsync(Poll.Timeout, TimeProvider.System, Cancellation)).Text;
    }

    private async Task<string> UploadAsync()
    {
        var file = await admin.PostAsync(
            "/print/file",
            new
            {
                surname = "Иванов",
                number = "1015",
                filename = "a.pdf",
            }
        );
        using var part = new ByteArrayContent(_document) { Headers = { ContentType = new("application/pdf") } };
        using var form = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        await admin.PostAsync($"/print/file/{file["pin"]}", form);
        return (string)file["pin"]!;
    }

    private async Task PrintAsync(params string[] pins)
    {
        await using var terminal = await WindowsTerminal.ConnectAsync(admin.Address, _terminalToken, Cancellation);
        var code = (string?)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"];
        await admin.PostAsync("/print/qr", new { qr_token = code, files = pins });
        var job = await terminal.ReadUntilMessageWithAsync("files", Cancellation);
        Assert.Equal(pins.Select(_ => _document), await terminal.DownloadFilesAsync(job, Cancellation));
    }

    private async Task<List<string>> CheckPermitsAsync()
    {
        var permits = new List<string>();
        foreach (var number in Enumerable.Range(FirstDossier, DossierCount))
        {
            permits.Add((await admin.GetAsync($"/api/v1/apt_validity_check/{number}/1990-12-10")).ToJsonString());
        }

        return permits;
    }
}
