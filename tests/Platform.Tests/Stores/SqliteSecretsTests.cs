namespace Actors.Platform.Tests.Stores;

public sealed class SqliteSecretsTests : SecretsConformance
{
    [Fact]
    public async Task Start_WithANewKey_LeavesNoSecretInTheDatabaseFiles()
    {
        var plain = CreateSqliteInstallation();
        await PlantAsync(plain);
        var encrypted = WithKeys(plain, "six words that nobody will guess");

        await using (var services = encrypted.OpenStorageServices())
        {
            Assert.True(services.GetRequiredService<SecretCipher>().IsEncrypting);
        }

        var files = Directory.GetFiles(plain.Folder, "*.db*");
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var content = await File.ReadAllTextAsync(file, Encoding.Latin1, Cancellation);
            Assert.DoesNotContain(Marker, content, StringComparison.Ordinal);
        }

        await using var restarted = encrypted.OpenStorageServices();
        var sessions = restarted.GetRequiredService<SessionStore>();
        Assert.Equal(Marker, await sessions.DeleteAndGetIdTokenAsync("session", Cancellation));
    }

    [Fact]
    public async Task Start_WithANewKey_StretchesItAsOwaspRecommends()
    {
        var options = new SecretsOptions { Key = "six words that nobody will guess" };
        var installation = CreateSqliteInstallation() with { Secrets = options };
        await using var services = installation.OpenStorageServices();
        Assert.True(services.GetRequiredService<SecretCipher>().IsEncrypting);

        var stored = await services
            .GetRequiredService<SettingStore>()
            .ReadAsync(WrappedDataKey.SettingName, Cancellation);

        Assert.Equal(600_000, WrappedDataKey.Parse(stored!).Iterations);
    }

    protected override Task<Installation> CreateInstallationAsync() => Task.FromResult(CreateSqliteInstallation());
}
