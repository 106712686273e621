using Actors.Api.Auth;
using Actors.Platform.Tests.Stores;

namespace Actors.Platform.Tests.Operations;

public sealed class BackupDownloadTests(BackupDownloadTests.EncryptingApi api, BackupDownloadTests.PlainApi plain)
    : IClassFixture<BackupDownloadTests.EncryptingApi>,
        IClassFixture<BackupDownloadTests.PlainApi>
{
    private const string Passphrase = "six words that nobody will guess";
    private const string Typed = " été & hiver = 100 % secret ";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Download_AfterALaterErasure_IsARestorableBackupThatRepeatsIt()
    {
        // Any earlier download ends the warning about the disk, so this test needs its own API.
        await using var own = new EncryptingApi();
        var backup = await MakeBackupAsync(own);
        using var admin = own.CreateClientWithToken();
        await admin.WaitForStatusProblemAsync("on the same disk");
        await EraseAnAccountAsync(admin);
        using var browser = await SignInAsync(own, ApiFactory.AdminToken);

        var download = await browser.GetByteArrayAsync(GetDownloadPath(backup), Cancellation);

        using var folder = new TemporaryFolder();
        var restored = await new Installation(folder.Path, Database: null).RestoreAsync(
            download,
            passphrase: Passphrase
        );
        Assert.Equal(1, restored.Erasures!.RepeatedCount);
        var beside = Path.Combine(own.Services.GetRequiredService<BackupFolder>().FullPath, ErasureFile.DefaultName);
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
        using var postOfTemporary = await PostPassphraseAsync(temporary, backup, Typed, Typed);
        using var ofKey = await withKey.GetAsync(GetDownloadPath(backup), Cancellation);
        using var ofOtherFile = await permanent.GetAsync("/console/backups/..%2Factors.db".ToUri(), Cancellation);
        own.AdvanceClock(TimeSpan.FromMinutes(6));
        using var ofOldSession = await permanent.GetAsync(GetDownloadPath(backup), Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, ofTemporary.StatusCode);
        Assert.Equal(HttpStatusCode.Forbidden, postOfTemporary.StatusCode);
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

    [Theory]
    [InlineData(BackupReason.Manual)]
    [InlineData(BackupReason.Nightly)]
    [InlineData(BackupReason.Upgrade)]
    public async Task Download_WithoutAConfiguredPassphrase_OpensOnlyWithTheTypedOne(BackupReason reason)
    {
        var backup = await MakeBackupAsync(plain, reason);
        using var browser = await SignInAsync(plain, ApiFactory.AdminToken);

        using var response = await PostPassphraseAsync(browser, backup, Typed, Typed);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var download = await response.Content.ReadAsByteArrayAsync(Cancellation);
        Assert.True(BackupPassphrase.IsMissingOrWrong(download, passphrase: null));
        using var folder = new TemporaryFolder();
        var target = new Installation(folder.Path, Database: null);
        await Assert.ThrowsAsync<InvalidDataException>(() => target.RestoreAsync(download));
        Assert.NotEqual(0, (await target.RestoreAsync(download, passphrase: Typed)).RowCount);
    }

    [Fact]
    public async Task Download_WithATypedPassphrase_LeavesItInNoFile()
    {
        var backup = await MakeBackupAsync(plain);
        using var browser = await SignInAsync(plain, ApiFactory.AdminToken);
        using var admin = plain.CreateClientWithToken();

        using var response = await PostPassphraseAsync(browser, backup, Passphrase, Passphrase);

        await admin.WaitForAuditRecordAsync(backup.Name);
        var files = Directory.GetFiles(plain.DataPath, "*.db*");
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            await using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite);
            using var reader = new StreamReader(stream, Encoding.Latin1);
            Assert.DoesNotContain("nobody", await reader.ReadToEndAsync(Cancellation), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("too short", "too short")]
    [InlineData("                ", "                ")]
    [InlineData("two lines cannot\nbe typed", "two lines cannot\nbe typed")]
    [InlineData(Passphrase, Passphrase + "x")]
    public async Task Download_WithAnUnacceptablePassphrase_IsRefused(string passphrase, string repeated)
    {
        var backup = await MakeBackupAsync(plain);
        using var browser = await SignInAsync(plain, ApiFactory.AdminToken);

        using var response = await PostPassphraseAsync(browser, backup, passphrase, repeated);

        Assert.Equal(Api.Problems.Problem.Invalid.Status, (int)response.StatusCode);
    }

    [Fact]
    public async Task Download_ByALinkWithoutAConfiguredPassphrase_LeadsToThePageThatAsksForOne()
    {
        var backup = await MakeBackupAsync(plain);
        using var browser = await SignInAsync(plain, ApiFactory.AdminToken);

        using var response = await browser.GetAsync(
            $"{GetDownloadPath(backup)}?passphrase={Passphrase}&repeated={Passphrase}".ToUri(),
            Cancellation
        );

        Assert.Equal("/console/backups", $"{response.Headers.Location}");
    }

    [Fact]
    public async Task Download_WithAConfiguredPassphrase_IgnoresATypedOne()
    {
        var backup = await MakeBackupAsync(api);
        using var browser = await SignInAsync(api, ApiFactory.AdminToken);

        using var response = await PostPassphraseAsync(browser, backup, Typed, Typed);

        var download = await response.Content.ReadAsByteArrayAsync(Cancellation);
        Assert.True(BackupPassphrase.IsMissingOrWrong(download, Typed));
        Assert.False(BackupPassphrase.IsMissingOrWrong(download, Passphrase));
    }

    private static async Task<HttpResponseMessage> PostPassphraseAsync(
        HttpClient browser,
        StoredBackup backup,
        string passphrase,
        string repeated
    )
    {
        using var form = new FormUrlEncodedContent([new("passphrase", passphrase), new("repeated", repeated)]);
        return await browser.PostAsync(GetDownloadPath(backup), form, Cancellation);
    }

    private static Task<StoredBackup> MakeBackupAsync(ApiFactory host, BackupReason reason = BackupReason.Manual) =>
        host.Services.GetRequiredService<BackupMaker>().MakeAsync(reason, Cancellation);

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

    /// <summary>An API without <c>Backup:Passphrase</c>.</summary>
    public sealed class PlainApi : AdjustableClockApi;

    /// <summary>An API whose backups are encrypted.</summary>
    public sealed class EncryptingApi : AdjustableClockApi
    {
        public EncryptingApi() => Settings["Backup:Passphrase"] = Passphrase;
    }
}
