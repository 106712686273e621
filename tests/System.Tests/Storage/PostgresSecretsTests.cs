using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Storage;

public sealed class PostgresSecretsTests : SecretsConformance
{
    [Fact]
    public async Task Start_OfSeveralProcessesWithANewKey_EncryptsWithOneDataKey()
    {
        var plain = await CreateInstallationAsync();
        await PlantAsync(plain);
        var encrypted = WithKeys(plain, "six words that nobody will guess");

        await Task.WhenAll(
            Enumerable.Range(0, 3).Select(_ => Task.Run(() => AssertReadableAsync(encrypted), Cancellation))
        );

        await AssertReadableAsync(encrypted);
    }

    protected override async Task<Installation> CreateInstallationAsync()
    {
        var server = await PostgresServer.GetSharedAsync();
        return CreateSqliteInstallation() with { Database = await server.CreateDatabaseAsync() };
    }
}
