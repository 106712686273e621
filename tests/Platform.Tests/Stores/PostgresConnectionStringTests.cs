namespace Actors.Platform.Tests.Stores;

/// <summary>
/// Tests connection errors that need no PostgreSQL server. The other PostgreSQL tests are in System.Tests.
/// </summary>
public sealed class PostgresConnectionStringTests
{
    [Fact]
    public void Open_UnreachableDatabase_DoesNotLeakThePassword()
    {
        var options = new PostgresOptions
        {
            ConnectionString = "Host=127.0.0.1;Port=1;Username=u;Password=secret;Database=d",
        };

        Assert.DoesNotContain(
            "secret",
            Assert.Throws<DependencyUnavailableException>(() => PostgresSetup.Open(options)).ToString(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("postgres://u:secret@host/d")]
    [InlineData("Host=h;Pasword=secret")]
    [InlineData("Port=secret")]
    public void Open_InvalidConnectionString_DoesNotLeakThePassword(string text)
    {
        var exception = Assert.Throws<InvalidDataException>(() =>
            PostgresSetup.Open(new PostgresOptions { ConnectionString = text })
        );

        Assert.Contains("ConnectionStrings:Actors", exception.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", exception.ToString(), StringComparison.Ordinal);
    }
}
