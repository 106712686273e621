using Actors.Privacy;

namespace Actors.Platform.Tests.Privacy;

public sealed class AdministratorErasureTests : IAsyncLifetime
{
    private const string Kind = StaffAccountHandler.KindName;

    private ApiServer _api = null!;
    private HttpClient _client = null!;
    private string _ada = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private StaffAccountStore Accounts => _api.Services.GetRequiredService<StaffAccountStore>();

    private ErasureStore Erasures => _api.Services.GetRequiredService<ErasureStore>();

    public async ValueTask InitializeAsync()
    {
        _api = await ApiServer.StartAsync();
        _client = _api.CreateClient();
        _ada = await AddAdministratorAsync("ada");
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        await _api.DisposeAsync();
    }

    [Fact]
    public async Task Erase_AllAdministratorsThatAreLeft_IsRefusedAndChangesNothing()
    {
        using var only = await PostAsync("erasures", _ada);
        var bob = await AddAdministratorAsync("bob");
        using var both = await PostAsync("erasures", _ada, bob);

        await only.ShouldBeProblemAsync(HttpStatusCode.Conflict, "last_administrator");
        await both.ShouldBeProblemAsync(HttpStatusCode.Conflict, "last_administrator");
        Assert.Equal(2, (await Accounts.ListAdminAddressesAsync(Cancellation)).Length);
        Assert.Equal(0, (await Erasures.ListAsync(new(), Cancellation)).Total);
    }

    [Fact]
    public async Task Erase_OneOfTwoAdministrators_MakesTheOtherTheLastAtOnce()
    {
        var bob = await AddAdministratorAsync("bob");

        using var first = await PostAsync("erasures", _ada);
        using var second = await PostAsync("erasures", bob);

        first.EnsureSuccessStatusCode();
        await second.ShouldBeProblemAsync(HttpStatusCode.Conflict, "last_administrator");
        await WaitForStateAsync("completed");
    }

    [Fact]
    public async Task StoredErasure_OfTheOnlyAdministrator_IsRefusedAndNoRestoreRepeatsIt()
    {
        using var backup = new MemoryStream();
        await CreateWriter().WriteAsync(backup, Cancellation);
        await Erasures.RequestAsync(Kind, _ada, Cancellation);
        await WaitForStateAsync("refused");

        await RestoreAsync(backup);

        await WaitForStateAsync("refused");
        Assert.True((await Accounts.FindAsync(_ada, Cancellation))!.IsActive);
    }

    [Fact]
    public async Task Restore_OfABackupWhoseOnlyAdministratorWasErasedLater_ErasesHer()
    {
        var erasure = new KnownErasure(
            Kind,
            ErasureFingerprint.Compute(Kind, _ada),
            TimeProvider.System.GetUtcNow(),
            _ada
        );
        using var backup = new MemoryStream();
        await CreateWriter().WriteAsync(backup, Cancellation);

        await RestoreAsync(backup, erasure);

        Assert.Null(await Accounts.FindAsync(_ada, Cancellation));
    }

    private BackupSource GetData() =>
        new([.. _api.Services.GetServices<ModuleSchema>()], _api.DataPath, connectionString: null, uploadFolder: null);

    private BackupWriter CreateWriter() => new(GetData(), passphrase: null, new(), TimeProvider.System);

    private async Task RestoreAsync(MemoryStream backup, params KnownErasure[] erasures)
    {
        var options = new RestoreOptions { AdditionalErasures = erasures };
        var restorer = new BackupRestorer(GetData(), passphrase: null, options, TimeProvider.System);
        await _api.StopAsync();
        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await _api.RestartAsync();
        await _api.Services.GetRequiredService<RestoreGate>().WaitAsync(Cancellation);
    }

    private async Task<string> AddAdministratorAsync(string name)
    {
        var invited = new StaffAccount(
            StaffAccount.CreateId(),
            $"{name}@example.org",
            name,
            [new("admin", [], ExpiresAt: null)],
            StaffAccount.CreateStamp()
        );
        var link = new StaffLink(Encoding.UTF8.GetBytes(name), TimeProvider.System.GetUtcNow().AddDays(1));
        var active = invited with { PasswordHash = "hash", Stamp = StaffAccount.CreateStamp() };
        Assert.True(await Accounts.TryInviteAsync(invited, link, Cancellation));
        Assert.True(
            await _api
                .Services.GetRequiredService<StaffPasswordStore>()
                .TryUseLinkAsync(active, link.Hash, Cancellation)
        );
        return active.Id;
    }

    private Task<HttpResponseMessage> PostAsync(string route, params string[] ids) =>
        _client.PostAsJsonAsync(
            $"/api/privacy/{route}",
            new { records = ids.Select(id => new { kind = Kind, id }) },
            Cancellation
        );

    private Task WaitForStateAsync(string state) =>
        Eventually.TrueAsync(async () =>
        {
            using var response = await PostAsync("erasures/status", _ada);
            return (string?)(await response.ReadJsonAsync())["records"]![0]!["state"] == state;
        });
}
