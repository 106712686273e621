namespace Actors.Printing;

/// <summary>
/// A print terminal, with at most one active connection, a rotating QR token and a durable queue of jobs and commands.
/// </summary>
/// <remarks>
/// A legacy terminal uses the original print-api protocol, which has no item IDs, acknowledgements or progress reports.
/// </remarks>
[Alias("actors.printing.terminal")]
public interface ITerminalGrain : IGrainWithStringKey
{
    /// <summary>Makes a connection the terminal's active connection.</summary>
    /// <remarks>
    /// If another connection is active, the grain has it pinged and returns <see cref="ConnectStatus.Asked"/>. The
    /// caller then waits for <c>Print:ProbeTime</c> and calls again.
    /// </remarks>
    [Alias("connect"), Idempotent]
    Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, IPushObserver observer);

    /// <summary>Renews a connection's lease. Returns false if another connection is active.</summary>
    [Alias("renew"), Idempotent]
    Task<bool> RenewAsync(RenewTerminal command, IPushObserver observer);

    /// <summary>Records that the terminal responded to a <see cref="ChallengePush"/> on this connection.</summary>
    [Alias("heard"), Idempotent]
    Task MarkSeenAsync(Guid connection);

    /// <summary>Records that a connection has closed. Does nothing unless it is the active connection.</summary>
    [Alias("disconnect"), Idempotent]
    Task DisconnectAsync(Guid connection);

    /// <summary>Records the protocol extensions that the terminal announced, and resends the pending items.</summary>
    [Alias("hello"), Idempotent]
    Task HelloAsync(Guid connection, TerminalAbilities abilities);

    /// <summary>Queues a print job and invalidates the QR token that the user scanned. Idempotent by job ID.</summary>
    [Alias("print"), Idempotent]
    Task<QueueStatus> PrintAsync(QueuePrint command);

    /// <summary>Exchanges a scanned QR token for a claim: a longer-lived QR token that is never displayed.</summary>
    /// <param name="claim">
    /// The value of the new claim. The caller generates it, so that the call can be retried.
    /// </param>
    /// <returns>False if the QR token is invalid.</returns>
    [Alias("claim"), Idempotent]
    Task<bool> ClaimAsync(string token, string claim, TimeSpan lifetime);

    /// <summary>Returns a job, or null if it is unknown. Only the last 20 finished jobs are kept.</summary>
    [Alias("get-job"), Idempotent, ReadOnly]
    Task<PrintJobInfo?> GetJobAsync(Guid job);

    /// <summary>Cancels a job with all its files, unless the terminal has already received it.</summary>
    [Alias("cancel"), AtMostOnce]
    Task<CancelStatus> CancelAsync(Guid job);

    /// <summary>
    /// Cancels a job, even if the terminal has received it. Any sheets that the terminal still prints are not charged.
    /// </summary>
    /// <returns>False if the job is unknown, or has already finished in a state other than cancelled.</returns>
    [Alias("abandon"), AtMostOnce]
    Task<bool> AbandonAsync(Guid job);

    /// <summary>Marks the terminal as removed. Cancels all its jobs and rejects any new ones.</summary>
    [Alias("remove"), Idempotent]
    Task RemoveAsync();

    /// <summary>Queues a command. Idempotent by ID.</summary>
    [Alias("command"), Idempotent]
    Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command);

    /// <summary>
    /// Records that jobs or commands were sent in the legacy format, which the terminal cannot acknowledge.
    /// </summary>
    /// <remarks>
    /// Such a command is complete once it is sent. Such a job counts as received when the terminal downloads its files,
    /// even if the terminal later announces that it supports acknowledgements.
    /// </remarks>
    [Alias("sent"), Idempotent]
    Task MarkSentAsync(Guid connection, ImmutableArray<Guid> items);

    /// <summary>
    /// Records that the terminal downloaded a file. If the job was sent in the legacy format, the file then counts as
    /// printed.
    /// </summary>
    [Alias("fetched"), Idempotent]
    Task MarkFetchedAsync(string storedName);

    /// <summary>Records that the terminal received a job or command.</summary>
    /// <returns>False if the terminal must discard the item, for example because it was cancelled.</returns>
    [Alias("acknowledge"), Idempotent]
    Task<bool> AcknowledgeAsync(Guid connection, Guid item);

    /// <summary>Records a job's progress. The job's sheets are charged when the terminal reports it as done.</summary>
    [Alias("report"), Idempotent]
    Task ReportAsync(Guid connection, Guid item, PrintProgress progress);

    /// <summary>Returns the terminal's connection status and recent jobs.</summary>
    [Alias("get"), Idempotent, ReadOnly]
    Task<TerminalInfo> GetAsync();
}
