namespace Actors.Printing;

/// <summary>
/// A print terminal, with at most one active connection, a rotating QR token and a durable queue of jobs and commands.
/// </summary>
/// <remarks>
/// A "print-api terminal" uses the original protocol, which has no item IDs, acknowledgements or progress reports.
/// </remarks>
[Alias("actors.printing.terminal")]
public interface ITerminalGrain : IGrainWithStringKey
{
    /// <summary>
    /// Makes a connection the active one. If another connection is active, the grain probes it and returns
    /// <see cref="ConnectStatus.Asked"/>. The caller then retries after <c>Print:ProbeTime</c>.
    /// </summary>
    [Alias("connect"), Idempotent]
    Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, IPushObserver observer);

    /// <summary>Renews a connection's lease. Returns false if another connection is active.</summary>
    [Alias("renew"), Idempotent]
    Task<bool> RenewAsync(RenewTerminal command, IPushObserver observer);

    /// <summary>Records that the terminal responded to a <see cref="ChallengePush"/> on this connection.</summary>
    [Alias("heard"), Idempotent]
    Task MarkSeenAsync(Guid connection);

    /// <summary>Releases the connection if it is the active one.</summary>
    [Alias("disconnect"), Idempotent]
    Task DisconnectAsync(Guid connection);

    /// <summary>Records the protocol extensions that the terminal announced, and resends the pending items.</summary>
    [Alias("hello"), Idempotent]
    Task HelloAsync(Guid connection, TerminalAbilities abilities);

    /// <summary>Queues a print job and consumes its QR token. Idempotent by job ID.</summary>
    [Alias("print"), Idempotent]
    Task<QueueStatus> PrintAsync(QueuePrint command);

    /// <summary>Exchanges a QR token for a claim, which is a longer-lived token that is never displayed.</summary>
    /// <param name="claim">The claim's text. The caller generates it, so that the request can be retried.</param>
    /// <returns>False if the QR token is invalid.</returns>
    [Alias("claim"), Idempotent]
    Task<bool> ClaimAsync(string token, string claim, TimeSpan lifetime);

    /// <summary>Returns a job that is open or among the last 20 to end, otherwise null.</summary>
    [Alias("get-job"), Idempotent, ReadOnly]
    Task<PrintJobInfo?> GetJobAsync(Guid job);

    /// <summary>Cancels a job with all its files, unless the terminal has already received it.</summary>
    [Alias("cancel"), AtMostOnce]
    Task<CancelStatus> CancelAsync(Guid job);

    /// <summary>Cancels a job even if the terminal has received it. Anything it still prints is not counted.</summary>
    /// <returns>False if the job is unknown or ended without being cancelled.</returns>
    [Alias("abandon"), AtMostOnce]
    Task<bool> AbandonAsync(Guid job);

    /// <summary>Abandons all jobs and rejects new ones permanently.</summary>
    [Alias("remove"), Idempotent]
    Task RemoveAsync();

    /// <summary>Queues a command. Idempotent by ID.</summary>
    [Alias("command"), Idempotent]
    Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command);

    /// <summary>
    /// Records that items were sent in the print-api format, which cannot be acknowledged. Commands are then complete.
    /// Files count as taken when they are downloaded, even if the terminal later announces acknowledgements.
    /// </summary>
    [Alias("sent"), Idempotent]
    Task MarkSentAsync(Guid connection, ImmutableArray<Guid> items);

    /// <summary>Records a download. For a job that cannot be acknowledged, this counts the file as printed.</summary>
    [Alias("fetched"), Idempotent]
    Task MarkFetchedAsync(string storedName);

    /// <summary>Records that the terminal received an item. If this returns false, it must not print it.</summary>
    [Alias("acknowledge"), Idempotent]
    Task<bool> AcknowledgeAsync(Guid connection, Guid item);

    /// <summary>Records a job's progress. Its sheets are counted when the job is reported as done.</summary>
    [Alias("report"), Idempotent]
    Task ReportAsync(Guid connection, Guid item, PrintProgress progress);

    /// <summary>Returns the terminal's connection status and recent jobs.</summary>
    [Alias("get"), Idempotent, ReadOnly]
    Task<TerminalInfo> GetAsync();
}
