namespace Actors.Printing;

/// <summary>
/// A print terminal. The grain tracks the terminal's one active connection, rotates the QR token on its screen, and
/// stores its queue of jobs and commands.
/// </summary>
/// <remarks>
/// A print-api terminal receives jobs and commands without IDs, and sends no
/// acknowledgements or progress reports. A job that does not begin while its sender can be expected at the terminal is
/// cancelled.
/// </remarks>
[Alias("actors.printing.terminal")]
public interface ITerminalGrain : IGrainWithStringKey
{
    /// <summary>Returns the terminal's connection status and recent jobs.</summary>
    [Alias("get"), Idempotent, ReadOnly]
    Task<TerminalInfo> GetAsync();

    /// <summary>Registers a new connection from the terminal. Only one connection can be active at a time.</summary>
    /// <remarks>
    /// If another connection is active, the grain pings it and returns <see cref="ConnectStatus.Asked"/>. Call again
    /// after <c>PrintingOptions.ProbeTime</c>. The new connection is accepted if the ping got no response.
    /// </remarks>
    [Alias("connect"), Idempotent]
    Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, ITerminalObserver observer);

    /// <summary>
    /// Keeps a connection active for another 90 seconds. Returns false if the terminal has a different active
    /// connection.
    /// </summary>
    [Alias("renew"), Idempotent]
    Task<bool> RenewConnectionAsync(RenewTerminalConnection command, ITerminalObserver observer);

    /// <summary>
    /// Records that the terminal answered a ping on this connection, so that a newer connection does not replace it.
    /// </summary>
    [Alias("heard"), Idempotent]
    Task MarkPingAnsweredAsync(Guid connection);

    /// <summary>
    /// Records which optional protocol features the terminal supports, and resends the jobs and commands that it has
    /// not yet received.
    /// </summary>
    [Alias("hello"), Idempotent]
    Task SetAbilitiesAsync(Guid connection, TerminalAbilities abilities);

    /// <summary>Records that a connection has closed. Does nothing unless it is the active connection.</summary>
    [Alias("disconnect"), Idempotent]
    Task DisconnectAsync(Guid connection);

    /// <summary>Exchanges a scanned QR token for a claim: a longer-lived QR token that is never displayed.</summary>
    /// <param name="claim">
    /// The value of the new claim. The caller generates it, so that the call can be retried.
    /// </param>
    /// <returns>False if the QR token is invalid.</returns>
    [Alias("claim"), Idempotent]
    Task<bool> ExchangeQrTokenForClaimAsync(string token, string claim, TimeSpan lifetime);

    /// <summary>
    /// Returns <see cref="QueueStatus.Queued"/> if the job is already known, why it would be rejected, or else null.
    /// </summary>
    [Alias("check-job"), Idempotent, ReadOnly]
    Task<QueueStatus?> CheckJobAsync(QueuePrintJob command);

    /// <summary>
    /// Reserves a job's sheets, queues it, and invalidates the QR token that the user scanned. It replaces the waiting
    /// and paused jobs of its files at this terminal. Idempotent by job ID.
    /// </summary>
    /// <remarks>A lookup that is repeated with the same options before its download is the same print.</remarks>
    [Alias("submit"), Idempotent]
    Task<PrintSubmissionOutcome> QueueJobAsync(QueuePrintJob command);

    /// <summary>Queues a command. Idempotent by ID.</summary>
    [Alias("command"), Idempotent]
    Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command);

    /// <summary>Returns a job, or null if it is unknown. Only the last 20 finished jobs are kept.</summary>
    [Alias("get-job"), Idempotent, ReadOnly]
    Task<PrintJobInfo?> GetJobAsync(Guid job);

    /// <summary>Cancels a job with all its files, unless it has begun.</summary>
    [Alias("cancel"), AtMostOnce]
    Task<CancelStatus> CancelJobAsync(Guid job);

    /// <summary>Cancels one print if the scope includes it. The other files of its job are still printed.</summary>
    [Alias("cancel-print"), Idempotent]
    Task CancelPrintAsync(Guid print, CancelScope scope);

    /// <summary>Cancels the jobs in which a file is waiting or paused, because it is being printed again.</summary>
    [Alias("replace"), Idempotent]
    Task CancelReplacedJobsAsync(Guid file);

    /// <summary>Cancels the jobs that must no longer be printed, without waiting for the next regular check.</summary>
    [Alias("check-jobs"), Idempotent]
    Task CheckJobsAsync();

    /// <summary>Cancels a job, even if it is printing. The sheets that come out are charged.</summary>
    /// <returns>False if the job is unknown or has already finished. True if it was already cancelled.</returns>
    [Alias("abandon"), AtMostOnce]
    Task<bool> ForceCancelJobAsync(Guid job);

    /// <summary>Cancels every job that has a file of these members, even if the terminal has received it.</summary>
    /// <remarks>
    /// An unfinished job holds the names and PINs of its files. A finished or cancelled job does not.
    /// </remarks>
    [Alias("cancel-jobs-of"), Idempotent]
    Task CancelJobsOfAsync(ImmutableArray<long> members);

    /// <summary>
    /// Cancels the waiting and paused prints of a deleted file. One that is printing goes on unless it pauses.
    /// </summary>
    [Alias("withdraw-file"), Idempotent]
    Task WithdrawFileAsync(Guid file);

    /// <summary>
    /// Records that jobs or commands were sent in the print-api format, which the terminal cannot acknowledge.
    /// </summary>
    /// <remarks>
    /// A command sent in the print-api format is complete at once. A job counts as received when its files are
    /// downloaded. This stays true even if the terminal later announces that it supports acknowledgements.
    /// </remarks>
    [Alias("sent"), Idempotent]
    Task MarkSentInPrintApiFormatAsync(Guid connection, ImmutableArray<Guid> items);

    /// <summary>Records that the terminal received a job or command.</summary>
    /// <returns>False if the terminal must discard the job or command, for example because it was cancelled.</returns>
    [Alias("acknowledge"), Idempotent]
    Task<bool> AcknowledgeAsync(Guid connection, Guid item);

    /// <summary>Records that the terminal is downloading a large file. Returns false if it must not have it.</summary>
    [Alias("fetching"), Idempotent]
    Task<bool> TryContinueDownloadAsync(string storedName);

    /// <summary>
    /// Records that the terminal downloaded a file. If the job was sent in the print-api format, the file then counts
    /// as printed.
    /// </summary>
    /// <returns>
    /// False if the file was withdrawn or its job cancelled. The download must not complete, or the file would print without a charge.
    /// </returns>
    [Alias("fetched"), Idempotent]
    Task<bool> TryMarkFileDownloadedAsync(string storedName);

    /// <summary>
    /// Records a job's progress, and charges the sheets that came out. A report about a job that has ended corrects
    /// its charge, until the terminal has reported it as done or failed.
    /// </summary>
    [Alias("report"), Idempotent]
    Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress);

    /// <summary>Records the printer's abilities and fault, unless the terminal has another connection.</summary>
    [Alias("report-printer"), Idempotent]
    Task ReportPrinterAsync(Guid connection, PrinterReport report);

    /// <summary>
    /// Cancels overdue and old jobs, and ends interrupted ones after a day. Frees the expired QR tokens of a terminal that is not
    /// connected.
    /// </summary>
    [Alias("clean-up"), Idempotent]
    Task CleanUpAsync(DateTimeOffset queuedBefore);

    /// <summary>Stores the <see cref="TerminalInfo.UnlockId"/>, under which wrong PINs are counted afresh.</summary>
    [Alias("unlock"), Idempotent]
    Task UnlockAsync(Guid id);

    /// <summary>Marks the terminal as removed. Cancels all its jobs and rejects any new ones.</summary>
    [Alias("remove"), Idempotent]
    Task RemoveAsync();
}
