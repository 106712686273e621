using Actors.Api.Auth;
using Actors.Platform.Tests.Stores;

namespace Actors.Platform.Tests.Operations;

public sealed class BackupDownloadTests : IAsyncLifetime
{
    private const string Passphrase = "six words that nobody will guess";

    private readonly AdjustableClockApi _api = new() { Settings = { ["Backup:Passphrase"] = Passphrase } };
    private StoredBackup _backup = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Uri DownloadPath => $"/console/backups/{_backup.Name}".ToUri();

    public async ValueTask InitializeAsync() =>
        _backup = await _api.Services.GetRequiredService<BackupMaker>().MakeAsync(BackupReason.Manual, Cancellation);

    public ValueTask DisposeAsync() => _api.DisposeAsync();

    [Fact]
    public async Task Download_AfterALaterErasure_IsARestorableBackupThatRepeatsIt()
    {
        using var admin = _api.CreateClientWithToken();
        await admin.WaitForStatusProblemAsync("on the same disk");
        await EraseAnAccountAsync(admin);
        using var browser = await SignInAsync(ApiFactory.AdminToken);

        var download = await browser.GetByteArrayAsync(DownloadPath, Cancellation);

        using var folder = new TemporaryFolder();
        var restored = await new Installation(folder.Path, Database: null).RestoreAsync(
            download,
            passphrase: Passphrase
        );
        Assert.Equal(1, restored.Erasures!.RepeatedCount);
        var beside = Path.Combine(_api.Services.GetRequiredService<BackupFolder>().FullPath, ErasureFile.DefaultName);
        Assert.Single(new ErasureFile(beside).Read());
        await admin.WaitForAuditRecordAsync(_backup.Name);
        await admin.GetUntilAsync("/api/status", status => !(bool)status["stored"]!["backupsShareTheDisk"]!);
    }

    [Fact]
    public async Task Download_WithoutAFreshSignInOfAPermanentAdministrator_IsRefused()
    {
        using var admin = _api.CreateClientWithToken();
        var request = new CreateTokenRequest("Temporary", [Scopes.Admin], _api.Now.AddDays(1));
        using var created = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        using var temporary = await SignInAsync((string)(await created.ReadJsonAsync())["token"]!);
        using var permanent = await SignInAsync(ApiFactory.AdminToken);
        using var withKey = _api.CreateDefaultClient();
        withKey.DefaultRequestHeaders.Authorization = admin.DefaultRequestHeaders.Authorization;

        using var ofTemporary = await temporary.GetAsync(DownloadPath, Cancellation);
        using var ofKey = await withKey.GetAsync(DownloadPath, Cancellation);
        using var ofOtherFile = await permanent.GetAsync("/console/backups/..%2Factors.db".ToUri(), Cancellation);
        _api.AdvanceClock(TimeSpan.FromMinutes(6));
        using var ofOldSession = await permanent.GetAsync(DownloadPath, Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, ofTemporary.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, ofOtherFile.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, ofKey.StatusCode);
        Assert.StartsWith("/console/sign-in", $"{ofOldSession.Headers.Location}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_OfAFileThatWasDamagedLater_IsRefusedBeforeItStarts()
    {
        using (
            var file = File.OpenHandle(
                _api.Services.GetRequiredService<BackupFolder>().GetPath(_backup),
                access: FileAccess.Write
            )
        )
        {
            await RandomAccess.WriteAsync(file, new byte[16], _backup.Bytes / 2, Cancellation);
        }

        using var browser = await SignInAsync(ApiFactory.AdminToken);
        using var response = await browser.GetAsync(DownloadPath, Cancellation);

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
    }

    [Fact]
    public async Task Download_OfAPlantedUnencryptedBackup_DoesNotEncryptItWithThePassphrase()
    {
        var forged = await new Installation(_api.DataPath, Database: null).BackUpAsync();
        var file = _api.Services.GetRequiredService<BackupFolder>().GetPath(_backup);
        await File.WriteAllBytesAsync(file, forged, Cancellation);
        using var browser = await SignInAsync(ApiFactory.AdminToken);

        using var response = await browser.GetAsync(DownloadPath, Cancellation);

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
    }

    private static async Task EraseAnAccountAsync(HttpClient admin)
    {
        var invitation = new InviteStaffRequest("ada@example.org", "Ada", [new("admin", [], ExpiresAt: null)]);
        using var invited = await admin.PostAsJsonAsync("/api/staff", invitation, Cancellation);
        var id = (string)(await invited.ReadJsonAsync())["accountId"]!;
        var records = new[] { new { kind = "staff-account", id } };
        using var erased = await admin.PostAsJsonAsync("/api/privacy/erasures", new { records }, Cancellation);
        Assert.False((bool)(await erased.ReadJsonAsync())["pending"]!);
    }

    private async Task<HttpClient> SignInAsync(string token)
    {
        var browser = _api.CreateClient(new() { AllowAutoRedirect = false });
        using var form = new FormUrlEncodedContent([new("token", token)]);
        using var response = await browser.PostAsync("/console/sign-in".ToUri(), form, Cancellation);
        Assert.Equal("/console", $"{response.Headers.Location}");
        return browser;
    }
}
