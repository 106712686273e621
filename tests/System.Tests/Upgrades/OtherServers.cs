namespace Actors.SystemTests.Upgrades;

/// <summary>The servers that Actors calls. They keep running during the upgrade.</summary>
internal sealed record OtherServers(WebhookReceiver Webhooks, BbbDouble Bbb, PushServiceDouble Push, MailServer Mail)
    : IAsyncDisposable
{
    /// <summary>The settings with which both versions reach these servers.</summary>
    public string[] Settings =>
        [
            "--Push:AllowPrivateEndpoints=true",
            "--Webhooks:InternalHosts=127.0.0.1",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={Mail.Port}",
            "--Mail:Security=none",
            "--Mail:From=counter@example.org",
        ];

    public static async Task<OtherServers> StartAsync() =>
        new(
            await WebhookReceiver.StartAsync(),
            await BbbDouble.StartAsync(),
            await PushServiceDouble.StartAsync(),
            await MailServer.StartAsync()
        );

    /// <summary>Accepts webhooks and pushes again, and discards the webhooks that were received so far.</summary>
    public async Task RecoverAsync()
    {
        Push.OnRequest = null;
        Webhooks.ResponseStatusCode = (int)HttpStatusCode.NoContent;
        while (Webhooks.UnreadCount > 0)
        {
            await Webhooks.WaitForNextWebhookAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Mail.DisposeAsync();
        await Push.DisposeAsync();
        await Bbb.DisposeAsync();
        await Webhooks.DisposeAsync();
    }
}
