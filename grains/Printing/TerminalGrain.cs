namespace Actors.Printing;

/// <inheritdoc cref="ITerminalGrain"/>
/// <remarks>
/// The collaborators are scoped services. Orleans creates one scope per activation, so they share one
/// <see cref="SavedTerminal"/>, run in this grain's turns and need no locks.
/// </remarks>
internal sealed partial class TerminalGrain(
    [PersistentState(TerminalState.Name)] IPersistentState<TerminalState> state,
    SavedTerminal saved,
    TerminalLease lease,
    QrTokenRotator qrTokens,
    TerminalQueue queue,
    PrintProgressRecorder recorder,
    TerminalPrinterList printerList,
    TimeProvider time,
    ILogger<TerminalGrain> logger
) : Grain, ITerminalGrain
{
    /// <summary>The interval at which jobs and commands are resent until the terminal confirms receipt.</summary>
    private static readonly TimeSpan s_redeliveryInterval = TimeSpan.FromSeconds(30);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        saved.Attach(this, state);
        return Task.CompletedTask;
    }

    public Task<TerminalInfo> GetAsync() =>
        Task.FromResult(
            new TerminalInfo(
                saved.Id,
                lease.IsConnected,
                lease.IsConnected ? time.GetUtcNow() : saved.State.SeenAt,
                saved.State.Items.Count(item => !item.IsTaken),
                [.. saved.State.GetJobs()],
                saved.State.Printer,
                saved.State.Items.Count(item => item.Item.Command is null),
                saved.State.Abilities
            )
        );

    public async Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, ITerminalObserver observer)
    {
        if (lease.IsConnected && lease.Connection!.Id != command.Connection)
        {
            if (!command.IsRepeated || lease.Connection.CompetingConnectionId != command.Connection)
            {
                lease.Connection.CompetingConnectionId = command.Connection;
                lease.Connection.HasAnsweredPing = false;
                await lease.Connection.Observer.OnPushAsync(new PingRequestPush());
                return new(ConnectStatus.Asked, Token: null);
            }

            if (lease.Connection.HasAnsweredPing)
            {
                return new(ConnectStatus.Taken, Token: null);
            }

            LogReplaced(saved.Id);
            await lease.Connection.Observer.OnPushAsync(new ConnectionReplacedPush());
        }

        await queue.CancelJobsAsync(job => !job.IsTaken && job.IsOverdueBadge(time.GetUtcNow()));
        var next = await qrTokens.WithNextQrTokenAsync(saved.State.Disconnect(time.GetUtcNow()));
        if (!command.Abilities.Reports)
        {
            // A print-api terminal may have taken over the API token of a kiosk, and would never correct its reports.
            next = next.WithoutPrinterReport();
        }

        await saved.SaveAndPropagateAsync(next with { SeenAt = time.GetUtcNow() });
        SetConnection(command.Connection, observer, command.Abilities);
        await queue.PushPendingItemsAsync();
        return new(ConnectStatus.Connected, qrTokens.GetDisplayed());
    }

    public async Task<bool> RenewConnectionAsync(RenewTerminalConnection command, ITerminalObserver observer)
    {
        if (lease.IsConnected)
        {
            if (lease.Connection!.Id != command.Connection)
            {
                return false;
            }

            lease.Connection.RenewedAt = time.GetUtcNow();
        }
        else
        {
            // This activation does not know the connection: the grain was reactivated, or the lease ran out. Register
            // the connection again.
            SetConnection(command.Connection, observer, command.Abilities);
            if (qrTokens.GetDisplayed() is not { } token || token.ShownUntil <= time.GetUtcNow())
            {
                await qrTokens.RotateAsync();
            }
        }

        if (time.GetUtcNow() - lease.Connection!.ItemsSentAt >= s_redeliveryInterval)
        {
            await queue.PushPendingItemsAsync();
        }

        return true;
    }

    public Task MarkPingAnsweredAsync(Guid connection)
    {
        if (lease.Connection?.Id == connection)
        {
            lease.Connection.HasAnsweredPing = true;
        }

        return Task.CompletedTask;
    }

    public async Task SetAbilitiesAsync(Guid connection, TerminalAbilities abilities)
    {
        if (lease.Connection?.Id == connection)
        {
            lease.Connection.Abilities = abilities;
            await queue.PushPendingItemsAsync();
        }
    }

    public async Task DisconnectAsync(Guid connection)
    {
        if (lease.Connection?.Id == connection)
        {
            lease.Connection = null;
            qrTokens.StopTimers();
            var now = time.GetUtcNow();
            await saved.SaveAndPropagateAsync(saved.State.Disconnect(now) with { SeenAt = now });
        }
    }

    public async Task RemoveAsync()
    {
        foreach (var item in saved.State.Items)
        {
            await queue.ForceCancelJobAsync(item.Item.Id);
        }

        await saved.SaveAndPropagateAsync(saved.State with { IsRemoved = true });
        await printerList.DeleteAsync(saved.Id, CancellationToken.None);
    }

    public async Task CleanUpAsync(DateTimeOffset queuedBefore)
    {
        await queue.CancelJobsAsync(job => job.QueuedAt < queuedBefore);
        if (!lease.IsConnected)
        {
            await qrTokens.ReleaseUnusedAsync();
        }
    }

    public Task<QueueStatus> QueueJobAsync(QueuePrintJob command) =>
        queue.AddAsync(new TerminalQueueItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command) =>
        queue.AddAsync(new TerminalQueueItem(id, Files: [], command), token: null);

    public Task CancelJobsOfAsync(ImmutableArray<long> members) =>
        queue.CancelJobsAsync(job => job.Item.Files.Any(file => file.Owner is { } owner && members.Contains(owner)));

    public Task WithdrawFileAsync(Guid file) => queue.WithdrawFilesAsync([file]);

    public Task<bool> ExchangeQrTokenForClaimAsync(string token, string claim, TimeSpan lifetime) =>
        qrTokens.ExchangeForClaimAsync(token, claim, lifetime);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) => queue.GetJobAsync(job);

    public Task MarkSentInPrintApiFormatAsync(Guid connection, ImmutableArray<Guid> items) =>
        queue.MarkSentInPrintApiFormatAsync(connection, items);

    public Task<bool> AcknowledgeAsync(Guid connection, Guid item) => queue.AcknowledgeAsync(connection, item);

    public Task<CancelStatus> CancelJobAsync(Guid job) => queue.CancelJobAsync(job);

    public Task<bool> ForceCancelJobAsync(Guid job) => queue.ForceCancelJobAsync(job);

    public Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress) =>
        recorder.ReportProgressAsync(connection, item, progress);

    public Task<bool> TryMarkFileDownloadedAsync(string storedName) => recorder.TryMarkFileDownloadedAsync(storedName);

    public Task ReportPrinterAsync(Guid connection, PrinterReport report) =>
        recorder.ReportPrinterAsync(connection, report);

    private void SetConnection(Guid connection, ITerminalObserver observer, TerminalAbilities abilities)
    {
        lease.Connection = new TerminalConnection(connection, observer)
        {
            Abilities = abilities,
            RenewedAt = time.GetUtcNow(),
        };
        qrTokens.StartTimers();
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Terminal {Terminal} did not respond on its old connection, which was replaced by a new one."
    )]
    private partial void LogReplaced(string terminal);
}
