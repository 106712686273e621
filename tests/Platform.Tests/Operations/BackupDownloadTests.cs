using Actors.Api.Auth;
using Actors.Platform.Tests.Stores;

namespace Actors.Platform.Tests.Operations;

public sealed class BackupDownloadTests(BackupDownloadTests.EncryptingApi api)
    : IClassFixture<BackupDownloadTests.EncryptingApi>
{
    private const string Passphrase = "six words that nobody will guess";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Download_AfterALaterErasure_IsARestorableBackupThatRepeatsIt()
    {
        var backup = await MakeBackupAsync(api);
        using var admin = api.CreateClientWithToken();
        await admin.WaitForStatusProblemAsync("on the same disk");
        await EraseAnAccountAsync(admin);
        using var browser = await SignInAsync(api, ApiFactory.AdminToken);

        var download = await browser.GetByteArrayAsync(GetDownloadPath(backup), Cancellation);

        using var folder = new TemporaryFolder();
        var restored = await new Installation(folder.Path, Database: null).RestoreAsync(
            download,
            passphrase: Passphrase
        );
        Assert.Equal(1, restored.Erasures!.RepeatedCount);
        var beside = Path.Combine(api.Services.GetRequiredService<BackupFolder>().FullPath, ErasureFile.DefaultName);
        Assert.Single(new ErasureFile(beside).Read());
        await admin.WaitForAuditRecordAsync(backup.Name);
        await admin.GetUntilAsync("/api/status", status => !(bool)status["stored"]!["backupsShareTheDisk"]!);
    }

    [Fact]
    public async Task Download_WithoutAFreshSignInOfAPermanentAdministrator_IsRefused()
    {
        // This test moves the clock, so it needs its own API.
        await using var own = new EncryptingApi();
        var backup = await MakeBackupAsync(own);
        using var admin = own.CreateClientWithToken();
        var request = new CreateTokenRequest("Temporary", [Scopes.Admin], own.Now.AddDays(1));
        using var created = await admin.PostAsJsonAsync("/api/tokens", request, Cancellation);
        using var temporary = await SignInAsync(own, (string)(await created.ReadJsonAsync())["token"]!);
        using var permanent = await SignInAsync(own, ApiFactory.AdminToken);
        using var withKey = own.CreateDefaultClient();
        withKey.DefaultRequestHeaders.Authorization = admin.DefaultRequestHeaders.Authorization;

        using var ofTemporary = await temporary.GetAsync(GetDownloadPath(backup), Cancellation);
        using var ofKey = await withKey.GetAsync(GetDownloadPath(backup), Cancellation);
        using var ofOtherFile = await permanent.GetAsync("/console/backups/..%2Factors.db".ToUri(), Cancellation);
        own.AdvanceClock(TimeSpan.FromMinutes(6));
        using var ofOldSession = await permanent.GetAsync(GetDownloadPath(backup), Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, ofTemporary.StatusCode);
        Assert.Equal(HttpStatusCode.NotFound, ofOtherFile.StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, ofKey.StatusCode);
        Assert.StartsWith("/console/sign-in", $"{ofOldSession.Headers.Location}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Download_OfAFileThatWasDamagedLater_IsRefusedBeforeItStarts()
    {
        var backup = await MakeBackupAsync(api);
        using (
            var file = File.OpenHandle(
                api.Services.GetRequiredService<BackupFolder>().GetPath(backup),
                access: FileAccess.Write
            )
        )
        {
            await RandomAccess.WriteAsync(file, new byte[16], backup.Bytes / 2, Cancellation);
        }

        using var browser = await SignInAsync(api, ApiFactory.AdminToken);
        using var response = await browser.GetAsync(GetDownloadPath(backup), Cancellation);

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
    }

    [Fact]
    public async Task Download_OfAPlantedUnencryptedBackup_DoesNotEncryptItWithThePassphrase()
    {
        var backup = await MakeBackupAsync(api);
        var forged = await new Installation(api.DataPath, Database: null).BackUpAsync();
        var file = api.Services.GetRequiredService<BackupFolder>().GetPath(backup);
        await File.WriteAllBytesAsync(file, forged, Cancellation);
        using var browser = await SignInAsync(api, ApiFactory.AdminToken);

        using var response = await browser.GetAsync(GetDownloadPath(backup), Cancellation);

        Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);
    }

    private static Task<StoredBackup> MakeBackupAsync(ApiFactory host) =>
        host.Services.GetRequiredService<BackupMaker>().MakeAsync(BackupReason.Manual, Cancellation);

    private static Uri GetDownloadPath(StoredBackup backup) => $"/console/backups/{backup.Name}".ToUri();

    private static async Task EraseAnAccountAsync(HttpClient admin)
    {
        var invitation = new InviteStaffRequest("ada@example.org", "Ada", [new("admin", [], ExpiresAt: null)]);
        using var invited = await admin.PostAsJsonAsync("/api/staff", invitation, Cancellation);
        var id = (string)(await invited.ReadJsonAsync())["accountId"]!;
        var records = new[] { new { kind = "staff-account", id } };
        using var erased = await admin.PostAsJsonAsync("/api/privacy/erasures", new { records }, Cancellation);
        Assert.False((bool)(await erased.ReadJsonAsync())["pending"]!);
    }

    private static async Task<HttpClient> SignInAsync(ApiFactory host, string token)
    {
        var browser = host.CreateClient(new() { AllowAutoRedirect = false });
        using var form = new FormUrlEncodedContent([new("token", token)]);
        using var response = await browser.PostAsync("/console/sign-in".ToUri(), form, Cancellation);
        Assert.Equal("/console", $"{response.Headers.Location}");
        return browser;
    }

    /// <summary>An API whose backups are encrypted.</summary>
    public sealed class EncryptingApi : AdjustableClockApi
    {
        public EncryptingApi() => Settings["Backup:Passphrase"] = Passphrase;
    }
}
