namespace Actors.Tallying.Tests.Api;

/// <summary>
/// An API and the SMTP server that it sends to. Each test must read all the emails that it causes, or the next test
/// would receive them.
/// </summary>
public sealed class MailFixture : IAsyncLifetime
{
    private MailServer _smtp = null!;

    public SettlingApi Api { get; private set; } = null!;

    public static SettlingApi CreateApi(int smtpPort) =>
        new()
        {
            Settings =
            {
                ["Mail:Host"] = "127.0.0.1",
                ["Mail:Port"] = $"{smtpPort}",
                ["Mail:Security"] = "none",
                ["Mail:From"] = "desk@example.org",
                ["Organisation:Name"] = "Montclair",
                ["Organisation:ContactEmail"] = "hello@example.org",
            },
        };

    /// <summary>Sends what is due, and returns the oldest unread email.</summary>
    public async Task<JsonNode> ReadMailAsync()
    {
        await Api.Clock.SettleAsync();
        return await _smtp.WaitForNextMailAsync();
    }

    public async ValueTask InitializeAsync()
    {
        _smtp = await MailServer.StartAsync();
        Api = CreateApi(_smtp.Port);
    }

    public async ValueTask DisposeAsync()
    {
        await Api.DisposeAsync();
        await _smtp.DisposeAsync();
    }
}
