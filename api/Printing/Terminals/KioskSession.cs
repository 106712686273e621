namespace Actors.Api.Printing;

/// <summary>A kiosk's session over SignalR. Kiosks always acknowledge jobs and report their progress.</summary>
internal sealed class KioskSession(
    string terminal,
    ITerminalGrain grain,
    HubConnectionContext page,
    ISingleClientProxy client,
    string prefix,
    PrintingOptions options,
    TimeProvider time
) : TerminalSession(terminal, grain, new TerminalAbilities(Acknowledges: true, Reports: true))
{
    public override CancellationToken ConnectionClosed => page.ConnectionAborted;

    public override void AbortConnection() => page.Abort();

    /// <summary>
    /// Sends a QR token, job, command or cancellation to the kiosk page (see docs/reference/module-hubs.md).
    /// </summary>
    protected override async Task SendAsync(QrToken? token, TerminalQueueItem? item, bool withId, Guid? cancelled)
    {
        if (token is not null)
        {
            await SendToPageAsync("Token", new { QrToken = prefix + token.Text, Expires = token.ShownUntil });
        }

        if (item is { Command: { } command })
        {
            await SendToPageAsync(
                "Command",
                new { item.Id, Command = command is TerminalCommand.Reboot ? "reboot" : "update" }
            );
        }
        else if (item is not null)
        {
            var files = item.Files.Select(static file => new
            {
                Filename = file.StoredName,
                file.Name,
                file.Sheets,
                file.Options,
            });
            var job = new
            {
                item.Id,
                Files = files,
                IsBadge = BadgeJob.IsBadge(item),
            };
            await SendToPageAsync("Job", job);
        }

        if (cancelled is { } cancelledJob)
        {
            await SendToPageAsync("Cancelled", cancelledJob);
        }
    }

    protected override async Task PingAndWaitAsync()
    {
        using var timeout = new CancellationTokenSource(options.ProbeTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, ConnectionClosed);
        try
        {
            await client.InvokeAsync<object?>("Alive", limit.Token);
        }
        catch (HubException) when (!limit.IsCancellationRequested)
        {
            // An error response, such as "no such method", also shows that the page is alive.
        }
    }

    private async Task SendToPageAsync(string method, object argument) =>
        await page.WriteAsync(HubMessages.CreateInvocation(method, argument), ConnectionClosed);
}
