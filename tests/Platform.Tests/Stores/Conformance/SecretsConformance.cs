using System.IO.Compression;
using Actors.Operations;
using Actors.Webhooks;
using Dapper;

namespace Actors.Platform.Tests.Stores;

/// <summary>Tests of <c>Secrets:Key</c> that run on both SQLite and PostgreSQL.</summary>
[Trait("Category", "Gate")]
public abstract class SecretsConformance : IDisposable
{
    protected internal const string Marker = "planted-secret";

    private const string Passphrase = "six words that nobody will guess";
    private const string OtherPassphrase = "another passphrase of adequate length";
    private const string StateJson = $$"""{"Name":"{{Marker}}"}""";

    private static readonly byte[] s_markerBytes = Encoding.UTF8.GetBytes(Marker);
    private static readonly SecretSetting[] s_secretSettings =
    [
        SecretSetting.ClusterCertificate,
        SecretSetting.DataProtectionKey,
        SecretSetting.FormerStaffKey,
        SecretSetting.SampleData,
        .. TestModules.CreateAll<ModuleSecrets>().SelectMany(module => module.Keys),
    ];

    private readonly TemporaryFolder _folder = new();

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static IEnumerable<string> SecretStateNames =>
        TestModules.CreateAll<ModuleSecrets>().SelectMany(module => module.StateNames);

    public void Dispose()
    {
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task Backup_AfterTheKeyIsSetOnExistingData_ContainsNoSecretAndNeedsTheKeyToRestore()
    {
        var plain = await CreateInstallationAsync();
        await PlantAsync(plain);
        Assert.Contains(Marker, Decompress(await plain.BackUpAsync()), StringComparison.Ordinal);
        var source = WithKeys(plain, Passphrase);
        await AssertReadableAsync(source);

        var backup = await source.BackUpAsync();

        Assert.DoesNotContain(Marker, Decompress(backup), StringComparison.Ordinal);
        Assert.DoesNotContain(Marker, Decompress(await plain.BackUpAsync()), StringComparison.Ordinal);
        var target = await CreateInstallationAsync();
        foreach (var refused in (Installation[])[target, WithKeys(target, OtherPassphrase)])
        {
            var exception = await Assert.ThrowsAsync<InvalidDataException>(() => refused.RestoreAsync(backup));
            Assert.Contains("Secrets:Key", exception.Message, StringComparison.Ordinal);
            Assert.All(Directory.GetFileSystemEntries(target.Folder), path =>
                Assert.EndsWith(".lock", path, StringComparison.Ordinal)
            );
        }

        // Without the option to replace, this succeeds only if the refused attempts left the database empty.
        Assert.True((await WithKeys(target, Passphrase).RestoreAsync(backup)).HasEncryptedSecrets);
        await AssertReadableAsync(WithKeys(target, Passphrase));
    }

    [Fact]
    public async Task Start_WhileThePassphraseIsChangedAndRemoved_AcceptsOnlyTheCurrentOne()
    {
        var plain = await CreateInstallationAsync();
        await PlantAsync(WithKeys(plain, Passphrase));
        Assert.DoesNotContain(Marker, Decompress(await plain.BackUpAsync()), StringComparison.Ordinal);
        await AssertRefusedAsync(plain, "Set Secrets:Key");

        await AssertReadableAsync(WithKeys(plain, OtherPassphrase, previous: Passphrase));
        await AssertRefusedAsync(WithKeys(plain, Passphrase), "Neither Secrets:Key");

        await AssertReadableAsync(WithKeys(plain, key: null, previous: OtherPassphrase));
        await AssertReadableAsync(plain);
    }

    [Fact]
    public async Task Start_WithANewKeyWhileAProcessRunsWithoutIt_IsRefusedAndChangesNothing()
    {
        var plain = await CreateInstallationAsync();
        await PlantAsync(plain);
        await using (var running = plain.OpenStorageServices())
        {
            var now = BackupSample.Now;
            var old = new ProcessInfo("old", ProcessRole.Silo, "", "", "2.0.0", now, now, 0, null, SendsMail: false);
            await running.GetRequiredService<ProcessStore>().WriteAsync(old, [], Cancellation);
        }

        await AssertRefusedAsync(WithKeys(plain, Passphrase), "old is running without Secrets:Key");

        await AssertReadableAsync(plain);
    }

    /// <summary>Returns an empty installation on the database under test.</summary>
    protected abstract Task<Installation> CreateInstallationAsync();

    protected Installation CreateSqliteInstallation() =>
        new(Path.Combine(_folder.Path, $"{Guid.NewGuid():N}"), Database: null);

    protected static Installation WithKeys(Installation installation, string? key, string? previous = null) =>
        installation with
        {
            Secrets = new SecretsOptions
            {
                Key = key,
                PreviousKey = previous,
                Iterations = 1,
            },
        };

    /// <summary>Stores the marker in every place that holds a secret.</summary>
    protected static async Task PlantAsync(Installation installation)
    {
        await using var services = installation.OpenStorageServices();
        var secrets = services.GetRequiredService<SecretStore>();
        foreach (var secret in s_secretSettings)
        {
            await secrets.GetOrCreateAsync(secret, () => s_markerBytes, Cancellation);
        }

        var hooks = services.GetRequiredService<WebhookStore>();
        await hooks.AddAsync(new("crm", "CRM", $"https://example.org/{Marker}", "", "", Marker, ""), Cancellation);
        await hooks.SetSecretAsync("crm", $"{Marker}-2", BackupSample.Now.AddHours(1), Cancellation);
        foreach (var module in TestModules.CreateAll<ModuleSecrets>())
        {
            await module.PlantAsync(services, Cancellation);
        }

        await services
            .GetRequiredService<SessionStore>()
            .InsertAsync(
                new("session", "oidc:ada", "Ada", [], BackupSample.Now.AddHours(1), BackupSample.Now.AddHours(1)),
                hash: [1],
                new ProviderLogin(Marker, Sid: null, AuthTime: 1),
                Cancellation
            );

        var token = new ApiToken("publik", "Publik", [], [1], BackupSample.Now, RevokedAt: null, Orig: "example.org");
        await services.GetRequiredService<TokenStore>().InsertSigningKeyAsync(new(token, Marker), Cancellation);

        var cipher = services.GetRequiredService<SecretCipher>();
        var source = services.GetRequiredService<OrleansDatabase>().Source;
        await using var states = await source.OpenConnectionAsync(Cancellation);
        foreach (var name in SecretStateNames)
        {
            await states.ExecuteAsync(
                "INSERT INTO grain_state VALUES ('actors', @name, 0, 0, 'kind:id', @payload, 1)",
                new { name, payload = cipher.Protect(SecretGrainState.GetPurpose(name), StateJson) }
            );
        }

        OwnerOnlyFile.CreateFolder(Path.Combine(installation.Folder, "https"));
        OwnerOnlyFile.Write(GetAuthorityKeyPath(installation), Marker);
    }

    protected static async Task AssertReadableAsync(Installation installation)
    {
        await using var services = installation.OpenStorageServices();
        var secrets = services.GetRequiredService<SecretStore>();
        foreach (var secret in s_secretSettings)
        {
            Assert.Equal(s_markerBytes, await secrets.ReadAsync(secret, Cancellation));
        }

        var hook = Assert.Single(await services.GetRequiredService<WebhookStore>().ListAsync(Cancellation));
        Assert.Equal($"https://example.org/{Marker}", hook.Url);
        Assert.Equal([$"{Marker}-2", Marker], hook.GetSecrets(BackupSample.Now));

        var keys = await services.GetRequiredService<TokenStore>().ListSigningKeysAsync("example.org", Cancellation);
        Assert.Equal(Marker, Assert.Single(keys).Secret);

        foreach (var module in TestModules.CreateAll<ModuleSecrets>())
        {
            await module.AssertReadableAsync(services, Cancellation);
        }

        var cipher = services.GetRequiredService<SecretCipher>();
        await using var states = await services
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(Cancellation);
        foreach (var name in SecretStateNames)
        {
            var payload = await states.QuerySingleAsync<string>(
                "SELECT payload FROM grain_state WHERE grain_type = @name",
                new { name }
            );
            Assert.Equal(StateJson, cipher.Unprotect(SecretGrainState.GetPurpose(name), payload));
        }

        Assert.Equal(Marker, await File.ReadAllTextAsync(GetAuthorityKeyPath(installation), Cancellation));
    }

    private static async Task AssertRefusedAsync(Installation installation, string message)
    {
        await using var services = installation.OpenStorageServices();
        var exception = Assert.Throws<InvalidDataException>(() => services.GetRequiredService<SecretCipher>());
        Assert.Contains(message, exception.Message, StringComparison.Ordinal);
    }

    private static string GetAuthorityKeyPath(Installation installation) =>
        Path.Combine(installation.Folder, "https", "ca.key");

    private static string Decompress(byte[] backup)
    {
        using var gzip = new GZipStream(new MemoryStream(backup), CompressionMode.Decompress);
        using var reader = new StreamReader(gzip, Encoding.Latin1);
        return reader.ReadToEnd();
    }
}
