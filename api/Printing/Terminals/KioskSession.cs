namespace Actors.Api.Printing;

/// <summary>A kiosk's session over SignalR. Kiosks always acknowledge jobs and report their progress.</summary>
internal sealed class KioskSession(
    string terminal,
    ITerminalGrain grain,
    HubCallerContext connection,
    ITerminalClient page,
    string prefix,
    PrintingOptions options,
    TimeProvider time
) : TerminalSession(terminal, grain, new TerminalAbilities(Acknowledges: true, Reports: true, HearsCancellations: true))
{
    public override CancellationToken ConnectionClosed => connection.ConnectionAborted;

    public override void AbortConnection() => connection.Abort();

    /// <summary>
    /// Sends a QR token, job, command or cancellation to the kiosk page (see docs/reference/module-hubs.md).
    /// </summary>
    protected override async Task SendAsync(QrToken? token, TerminalQueueItem? item, bool withId, Guid? cancelled)
    {
        if (token is not null)
        {
            await page.Token(new KioskQrToken(prefix + token.Text, token.ShownUntil), ConnectionClosed);
        }

        if (item is { Command: { } command })
        {
            await page.Command(new KioskCommand(item.Id, command), ConnectionClosed);
        }
        else if (item is not null)
        {
            await page.Job(KioskJob.From(item), ConnectionClosed);
        }

        if (cancelled is { } cancelledJob)
        {
            await page.Cancelled(cancelledJob, ConnectionClosed);
        }
    }

    protected override async Task PingAndWaitAsync()
    {
        using var timeout = new CancellationTokenSource(options.ProbeTime, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, ConnectionClosed);
        try
        {
            await page.Alive(limit.Token);
        }
        catch (HubException) when (!limit.IsCancellationRequested)
        {
            // An error response, such as "no such method", also shows that the page is alive.
        }
    }
}
