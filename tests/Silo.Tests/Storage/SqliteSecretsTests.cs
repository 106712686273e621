namespace Actors.Silo.Tests.Storage;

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

    protected override Task<Installation> CreateInstallationAsync() => Task.FromResult(CreateSqliteInstallation());
}
