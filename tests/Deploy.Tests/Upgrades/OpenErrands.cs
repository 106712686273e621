namespace Actors.Deploy.Tests.Upgrades;

/// <summary>A print job, a meeting, notifications and permits that are created before an upgrade and used after it.</summary>
internal sealed class OpenErrands(JsonClient admin, BbbDouble bbb, PushServiceDouble push)
{
    private const int FirstDossier = 500_000;
    private const int DossierCount = 200;

    private readonly byte[] _document = PdfBuilder.WithPageCount(3);
    private string _pin = "";
    private string _terminalToken = "";
    private string _meetingLink = "";
    private List<JsonObject> _permits = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async Task BeginAsync(PushDevice device)
    {
        var member = new
        {
            username = "Иванов",
            union_number = "1015",
            student_number = "77",
        };
        await admin.PostAsync("/print/is_union_member", new { users = new[] { member } });
        _pin = await UploadAsync();
        _terminalToken = (string)(await admin.PostAsync("/api/print/terminals", new { name = "Hall" }))["token"]!;

        await admin.PutAsync("/api/meetings/servers/visio", new { url = bbb.Address, secret = bbb.Secret });
        _meetingLink = await CreateMeetingAsync();

        var userToken = await admin.PostAsync("/api/users/ada/tokens");
        using var user = new JsonClient(admin.Address, (string)userToken["token"]!);
        await user.PostAsync("/push/subscriptions", device.ToJson());
        await NotifyAsync("application-received");

        foreach (var number in Enumerable.Range(FirstDossier, DossierCount))
        {
            var dossier = new SampleDossier().WithNumber(number);
            await admin.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        }

        _permits = await CheckPermitsAsync();
    }

    public async Task FinishAsync()
    {
        await PrintAsync(_pin, await UploadAsync());

        Assert.Equal(_meetingLink, await CreateMeetingAsync());
        await admin.Http.GetStringAsync(_meetingLink, Cancellation);
        Assert.Equal("Ada", Assert.Single(Assert.Single(bbb.Conferences.Values).Participants).Name);

        await admin.GetAsync("/api/notifications/application-received");
        await NotifyAsync("permit-ready");

        // Responses may gain fields, but must keep the old ones.
        foreach (var (before, after) in _permits.Zip(await CheckPermitsAsync()))
        {
            Assert.All(before, field => Assert.Equal($"{field.Value}", $"{after[field.Key]}"));
        }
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

    private async Task<string> CreateMeetingAsync()
    {
        var request = new
        {
            name = "Rendez-vous",
            idempotent_id = "form-1234",
            user_full_name = "Ada",
        };
        return (string)(await admin.PostAsync("/bbb/visio/meeting/", request))["data"]!["join_user_url"]!;
    }

    private async Task NotifyAsync(string id)
    {
        await admin.PostAsync(
            "/api/notifications",
            new
            {
                id,
                user = "ada",
                origin = "permits",
                summary = id,
            }
        );
        var message = await push.WaitForNextMessageAsync(Cancellation)
            .AsTask()
            .WaitAsync(Poll.Timeout, TimeProvider.System, Cancellation);
        Assert.Contains(id, message.Text, StringComparison.Ordinal);
    }

    private async Task<List<JsonObject>> CheckPermitsAsync()
    {
        var permits = new List<JsonObject>();
        foreach (var number in Enumerable.Range(FirstDossier, DossierCount))
        {
            permits.Add((await admin.GetAsync($"/api/v1/apt_validity_check/{number}/1990-12-10")).AsObject());
        }

        return permits;
    }
}
