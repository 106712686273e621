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

/// <summary>A request to become the terminal's active connection.</summary>
/// <param name="IsRepeated">Whether this is the retry after <see cref="ConnectStatus.Asked"/>.</param>
/// <param name="Abilities">The protocol extensions that the terminal has announced so far.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect")]
public sealed record ConnectTerminal(Guid Connection, bool IsRepeated, TerminalAbilities Abilities);

/// <summary>A request to renew a connection's lease.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.renew")]
public sealed record RenewTerminal(Guid Connection, TerminalAbilities Abilities);

/// <summary>The status of a connection attempt.</summary>
[GenerateSerializer, Alias("actors.printing.connect-status")]
public enum ConnectStatus
{
    /// <summary>The connection is now the active one.</summary>
    Connected = 0,

    /// <summary>Another connection is active and is being probed. Retry shortly.</summary>
    Asked = 1,

    /// <summary>Another connection is active and responded to the probe.</summary>
    Taken = 2,
}

/// <summary>The result of a connection attempt.</summary>
/// <param name="Token">The QR token to display, or null if the connection is not active.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect-outcome")]
public sealed record ConnectOutcome(ConnectStatus Status, QrToken? Token);

/// <summary>The token that a terminal displays as a QR code.</summary>
/// <param name="Text">The token, without <c>Print:QR_TOKEN_PREFIX</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.qr-token-shown")]
public sealed record QrToken(string Text, DateTimeOffset ShownUntil);

/// <summary>The extensions to the print-api protocol that a terminal supports.</summary>
/// <param name="Acknowledges">Whether the terminal acknowledges each item before processing it.</param>
/// <param name="Reports">Whether the terminal reports the progress of its jobs.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.abilities")]
public sealed record TerminalAbilities(bool Acknowledges, bool Reports)
{
    public static TerminalAbilities None { get; } = new(Acknowledges: false, Reports: false);
}

/// <summary>A maintenance command for a terminal.</summary>
[GenerateSerializer, Alias("actors.printing.command-kind")]
public enum TerminalCommand
{
    /// <summary>Update the terminal's software.</summary>
    Update = 0,

    /// <summary>Restart the terminal.</summary>
    Reboot = 1,
}

/// <summary>A request to print files as one job.</summary>
/// <param name="Id">The job's ID. The caller generates it, so that the request can be retried.</param>
/// <param name="Token">The scanned QR token or a claim, without the prefix. Null skips the token check.</param>
/// <param name="Files">1 to 10 files, in print order.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.queue")]
public sealed record QueuePrint(Guid Id, string? Token, ImmutableArray<QueuedFile> Files);

/// <summary>A file in a print job.</summary>
/// <param name="Owner">The owner's member ID, or null.</param>
/// <param name="Print">The ID of this print, which ensures that its sheets are counted only once.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.queued-file")]
public sealed record QueuedFile(
    Guid File,
    string Pin,
    string StoredName,
    PrintOptions Options,
    int Sheets,
    long? Owner,
    Guid Print,
    string Name
);

/// <summary>The result of queuing a job or command.</summary>
[GenerateSerializer, Alias("actors.printing.queue-status")]
public enum QueueStatus
{
    /// <summary>The item was queued by this call or an earlier one.</summary>
    Queued = 0,

    /// <summary>The QR token is unknown, expired or already used, or the terminal was removed.</summary>
    UnknownToken = 1,

    /// <summary>The queue already holds <c>Print:MaxWaiting</c> items.</summary>
    Full = 2,
}

/// <summary>The result of cancelling a job.</summary>
[GenerateSerializer, Alias("actors.printing.cancel-status")]
public enum CancelStatus
{
    /// <summary>The job was cancelled by this call or an earlier one.</summary>
    Cancelled = 0,

    /// <summary>The terminal has already received the job.</summary>
    Taken = 1,

    /// <summary>The job does not exist or is no longer in the terminal's history.</summary>
    Unknown = 2,
}

/// <summary>An item in a terminal's queue: either a print job or a command.</summary>
/// <param name="Files">The files to print. Empty for a command.</param>
/// <param name="Command">The command, or null for a print job.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.item")]
public sealed record TerminalItem(Guid Id, ImmutableArray<QueuedFile> Files, TerminalCommand? Command);

/// <summary>The progress of a print job, as reported by its terminal.</summary>
/// <param name="Sheet">The current sheet, or null if it was not reported.</param>
/// <param name="Of">The total number of sheets, or null if it was not reported.</param>
/// <param name="Reason">The terminal's reason for a stop or failure, such as <c>paper-out</c>, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.progress")]
public sealed record PrintProgress(PrintState State, int? Sheet, int? Of, string? Reason);

/// <summary>The state of a print job.</summary>
[GenerateSerializer, Alias("actors.printing.state")]
public enum PrintState
{
    /// <summary>The job is waiting for the terminal.</summary>
    Queued = 0,

    /// <summary>The terminal has received the job. This is the final state for a print-api terminal.</summary>
    Taken = 1,

    /// <summary>The job is printing.</summary>
    Printing = 2,

    /// <summary>The printer has stopped, for example because it is out of paper or toner.</summary>
    Stopped = 3,

    /// <summary>The job was printed.</summary>
    Done = 4,

    /// <summary>The terminal could not print the job.</summary>
    Failed = 5,

    /// <summary>The terminal disconnected after receiving the job, so the outcome is unknown.</summary>
    Unknown = 6,

    /// <summary>The job was cancelled before the terminal received it, or abandoned by staff.</summary>
    Cancelled = 7,
}

/// <summary>A snapshot of a terminal.</summary>
/// <param name="SeenAt">When the terminal was last connected, or null if it never was.</param>
/// <param name="Waiting">The number of jobs and commands that the terminal has not yet taken.</param>
/// <param name="Jobs">The open jobs followed by the recently ended ones, each newest first.</param>
/// <param name="OpenJobs">The number of open jobs at the start of <paramref name="Jobs"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.terminal-info")]
public sealed record TerminalInfo(
    string Id,
    bool IsConnected,
    DateTimeOffset? SeenAt,
    int Waiting,
    ImmutableArray<PrintJobInfo> Jobs,
    PrinterStatus? Printer = null,
    int OpenJobs = 0
);

/// <summary>The printer's last reported status.</summary>
/// <remarks>Terminals report only while printing, and print-api terminals never report.</remarks>
/// <param name="Problem">A reason such as <c>paper-out</c>, or null if the printer was working.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-status")]
public sealed record PrinterStatus(string? Problem, DateTimeOffset At);

/// <summary>A snapshot of a print job.</summary>
/// <param name="FileIds">The IDs of the job's files. Null if the job ended before this property was added.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.job-info")]
public sealed record PrintJobInfo(
    Guid Id,
    int Files,
    int Sheets,
    PrintProgress Progress,
    DateTimeOffset QueuedAt,
    ImmutableArray<Guid>? FileIds = null
);

/// <summary>Sends the terminal a new QR token to display.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.token-push")]
public sealed record TokenPush(QrToken Token) : Push;

/// <summary>Sends the terminal all items that it has not yet taken, including ones sent before.</summary>
/// <param name="Items">The items, in queue order.</param>
/// <param name="Token">A new QR token to send in the same frame as the new item, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.items-push")]
public sealed record ItemsPush(ImmutableArray<TerminalItem> Items, QrToken? Token = null) : Push;

/// <summary>Notifies the terminal that a job was cancelled and must not be printed.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.cancelled-push")]
public sealed record CancelledPush(Guid Item) : Push;

/// <summary>Probes the active connection, which is replaced by a new one unless the terminal responds.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record ChallengePush : Push;

/// <summary>Notifies a connection that another one has replaced it.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.replaced-push")]
public sealed record ReplacedPush : Push;

/// <summary>Maps a QR token, which is the grain's key, to its terminal. The terminal validates the token.</summary>
[Alias("actors.printing.qr-token")]
public interface IQrTokenGrain : IGrainWithStringKey
{
    /// <summary>Reserves the token for a terminal. Returns false if another terminal holds it.</summary>
    [Alias("bind"), Idempotent]
    Task<bool> BindAsync(string terminal, DateTimeOffset until);

    /// <summary>Returns the terminal's ID, or null if the token is not reserved or has expired.</summary>
    [Alias("find"), Idempotent, ReadOnly]
    Task<string?> FindAsync();

    /// <summary>Releases the token if this terminal holds it.</summary>
    [Alias("release"), Idempotent]
    Task ReleaseAsync(string terminal);
}

/// <summary>
/// Pairs a kiosk that has no API token yet. The kiosk displays a pairing code, which is the grain's key, and staff
/// confirm that code and name the terminal.
/// </summary>
[Alias("actors.printing.pairing"), Orleans.CodeGeneration.Version(1)]
public interface IPairingGrain : IGrainWithStringKey
{
    /// <summary>Reserves the pairing code for a kiosk. Returns false if another kiosk holds it.</summary>
    /// <param name="kiosk">The hash of the kiosk's secret.</param>
    [Alias("open"), Idempotent]
    Task<bool> OpenAsync(string kiosk, DateTimeOffset until);

    /// <summary>Confirms the kiosk and names its terminal. Returns false if no kiosk holds the code.</summary>
    [Alias("confirm"), AtMostOnce]
    Task<bool> ConfirmAsync(string name);

    /// <summary>Confirms like <see cref="ConfirmAsync"/>, and records the API token's creator and expiry.</summary>
    [Alias("confirm-by"), AtMostOnce]
    Task<bool> ConfirmByAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt);

    /// <summary>Returns the pairing state. A confirmed pairing is returned only once, which frees the code.</summary>
    /// <param name="kiosk">The hash of the kiosk's secret.</param>
    [Alias("claim"), AtMostOnce]
    Task<PairingState> ClaimAsync(string kiosk);
}

/// <summary>The state of a kiosk's pairing.</summary>
/// <param name="IsKnown">False if the code has expired or belongs to another kiosk.</param>
/// <param name="Name">The terminal's name, or null until staff confirm the pairing.</param>
/// <param name="ConfirmedBy">The staff member who confirmed the pairing, or null.</param>
/// <param name="TokenExpiresAt">When the kiosk's token must expire, or null for never.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.pairing-info")]
public sealed record PairingState(
    bool IsKnown,
    string? Name,
    string? ConfirmedBy = null,
    DateTimeOffset? TokenExpiresAt = null
);
