namespace Actors.Printing;

/// <summary>
/// A terminal: one live connection, a QR token that changes, and what it is to do, in order. What it was given lies here
/// until the terminal has taken it.
/// </summary>
[Alias("actors.printing.terminal")]
public interface ITerminalGrain : IGrainWithStringKey
{
    /// <summary>
    /// Takes a connection into use. While another one lives it has to prove that, and the answer is
    /// <see cref="ConnectStatus.Asked"/>: the new one asks again a moment later.
    /// </summary>
    [Alias("connect")]
    Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, IPushObserver observer);

    /// <summary>Says that the connection still stands, every few seconds; false when it is not (any more) the terminal's.</summary>
    [Alias("renew")]
    Task<bool> RenewAsync(RenewTerminal command, IPushObserver observer);

    /// <summary>The terminal at the other end of the connection was heard after it was asked.</summary>
    [Alias("heard")]
    Task MarkSeenAsync(Guid connection);

    [Alias("disconnect")]
    Task DisconnectAsync(Guid connection);

    /// <summary>The terminal can do more than print-api's: acknowledge, or tell how a print goes on.</summary>
    [Alias("hello")]
    Task HelloAsync(Guid connection, TerminalAbilities abilities);

    /// <summary>Queues files for printing, for one QR token, once.</summary>
    [Alias("print")]
    Task<QueueStatus> PrintAsync(QueuePrint command);

    /// <summary>Uses up a QR token for a claim: a token on no screen that is good for longer. False when the QR token is not good.</summary>
    /// <param name="claim">The claim's text; the caller's own, so that it can ask again.</param>
    [Alias("claim")]
    Task<bool> ClaimAsync(string token, string claim, TimeSpan lifetime);

    /// <summary>A job of late, or null.</summary>
    [Alias("get-job"), ReadOnly]
    Task<PrintJobInfo?> GetJobAsync(Guid job);

    /// <summary>Takes a job back that the terminal does not have yet, with all its files.</summary>
    [Alias("cancel"), AtMostOnce]
    Task<CancelStatus> CancelAsync(Guid job);

    /// <summary>The same even if the terminal has the job: what it still prints of it is not counted. False when the job has ended otherwise.</summary>
    [Alias("abandon"), AtMostOnce]
    Task<bool> AbandonAsync(Guid job);

    /// <summary>Abandons all jobs, and queues nothing from now on.</summary>
    [Alias("remove")]
    Task RemoveAsync();

    /// <summary>Queues a command; the same id is queued once.</summary>
    [Alias("command")]
    Task<QueueStatus> CommandAsync(Guid id, TerminalCommand command);

    /// <summary>
    /// These were written to the connection in print-api's form, which has no id to acknowledge: commands are done with that,
    /// and files are taken when they are fetched, whatever the terminal says of itself later.
    /// </summary>
    [Alias("sent")]
    Task SentAsync(Guid connection, ImmutableArray<Guid> items);

    /// <summary>A terminal has fetched a content: it will print it.</summary>
    [Alias("fetched")]
    Task FetchedAsync(string storedName);

    /// <summary>A terminal that can says it has a job, before it prints; false when it is not to print it.</summary>
    [Alias("acknowledge")]
    Task<bool> AcknowledgeAsync(Guid connection, Guid item);

    [Alias("report")]
    Task ReportAsync(Guid connection, Guid item, PrintProgress progress);

    [Alias("get"), ReadOnly]
    Task<TerminalInfo> GetAsync();
}

/// <summary>A connection that wants to be the terminal's.</summary>
/// <param name="Abilities">What the terminal's program can do, as far as it is known yet.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect")]
public sealed record ConnectTerminal(Guid Connection, bool IsRepeated, TerminalAbilities Abilities);

/// <summary>A connection that still stands.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.renew")]
public sealed record RenewTerminal(Guid Connection, TerminalAbilities Abilities);

/// <summary>Whether a connection is the terminal's.</summary>
[GenerateSerializer, Alias("actors.printing.connect-status")]
public enum ConnectStatus
{
    Connected = 0,

    /// <summary>There is another one, which is asked whether it lives.</summary>
    Asked = 1,

    /// <summary>There is another one, and it lives.</summary>
    Taken = 2,
}

/// <summary>What came of a connection.</summary>
/// <param name="Token">What it shows; null unless it is connected.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.connect-outcome")]
public sealed record ConnectOutcome(ConnectStatus Status, QrToken? Token);

/// <summary>What a terminal shows.</summary>
/// <param name="Text">The symbols, without the prefix of the settings.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.qr-token-shown")]
public sealed record QrToken(string Text, DateTimeOffset ShownUntil);

/// <summary>What a terminal's program can do.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.abilities")]
public sealed record TerminalAbilities(bool Acknowledges, bool Reports)
{
    public static TerminalAbilities None { get; } = new(Acknowledges: false, Reports: false);
}

/// <summary>What a terminal can be told to do.</summary>
[GenerateSerializer, Alias("actors.printing.command-kind")]
public enum TerminalCommand
{
    Update = 0,

    /// <summary>To start again.</summary>
    Reboot = 1,
}

/// <summary>Files to print at once.</summary>
/// <param name="Id">The job's id; the caller's own.</param>
/// <param name="Token">The QR token that was scanned, without prefix; null when the terminal's own people ask.</param>
/// <param name="Files">1 to 10, in order.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.queue")]
public sealed record QueuePrint(Guid Id, string? Token, ImmutableArray<QueuedFile> Files);

/// <summary>A file in a job.</summary>
/// <param name="Owner">The member's id, or null.</param>
/// <param name="Print">The id of this print, under which it is counted.</param>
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

/// <summary>Whether something was queued.</summary>
[GenerateSerializer, Alias("actors.printing.queue-status")]
public enum QueueStatus
{
    /// <summary>It was, or had been before.</summary>
    Queued = 0,

    /// <summary>The QR token is not this terminal's, too old, or used.</summary>
    UnknownToken = 1,

    /// <summary>Too much waits already.</summary>
    Full = 2,
}

/// <summary>Whether a job was taken back.</summary>
[GenerateSerializer, Alias("actors.printing.cancel-status")]
public enum CancelStatus
{
    /// <summary>It was, or had been before.</summary>
    Cancelled = 0,
    Taken = 1,

    /// <summary>There is no such job, or it ended long ago.</summary>
    Unknown = 2,
}

/// <summary>Something that a terminal is to do: files to print, or a command.</summary>
/// <param name="Files">What to print; empty for a command.</param>
/// <param name="Command">The command; null for files.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.item")]
public sealed record TerminalItem(Guid Id, ImmutableArray<QueuedFile> Files, TerminalCommand? Command);

/// <summary>How far a print is, as its terminal says.</summary>
/// <param name="Reason">Why it stands or failed, in the terminal's words, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.progress")]
public sealed record PrintProgress(PrintState State, int? Sheet, int? Of, string? Reason);

/// <summary>Where a job is.</summary>
[GenerateSerializer, Alias("actors.printing.state")]
public enum PrintState
{
    Queued = 0,
    Taken = 1,
    Printing = 2,

    /// <summary>The printer stands: no paper, no toner.</summary>
    Stopped = 3,
    Done = 4,
    Failed = 5,

    /// <summary>The terminal went away after it had taken it: nobody knows.</summary>
    Unknown = 6,

    /// <summary>It was taken back before the terminal had it, or abandoned by the staff.</summary>
    Cancelled = 7,
}

/// <summary>A terminal, as others see it.</summary>
/// <param name="SeenAt">When it was connected last; null for never.</param>
/// <param name="OpenJobs">How many of the jobs have not ended; they come first.</param>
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

/// <summary>What a terminal last reported of its printer. It reports only while it prints, and print-api's terminal never does.</summary>
/// <param name="Problem">Such as paper-out; null when it printed.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.printer-status")]
public sealed record PrinterStatus(string? Problem, DateTimeOffset At);

/// <summary>A job, as others see it.</summary>
/// <param name="FileIds">Null for a job that ended under an earlier version.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.job-info")]
public sealed record PrintJobInfo(
    Guid Id,
    int Files,
    int Sheets,
    PrintProgress Progress,
    DateTimeOffset QueuedAt,
    ImmutableArray<Guid>? FileIds = null
);

/// <summary>A new QR token to show.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.token-push")]
public sealed record TokenPush(QrToken Token) : Push;

/// <summary>All that the terminal has not taken; what it was sent before comes again.</summary>
/// <param name="Items">In order.</param>
/// <param name="Token">A new QR token, to be sent in one frame with the new item; or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.items-push")]
public sealed record ItemsPush(ImmutableArray<TerminalItem> Items, QrToken? Token = null) : Push;

/// <summary>A job that the terminal was sent is not to be printed any more.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.cancelled-push")]
public sealed record CancelledPush(Guid Item) : Push;

/// <summary>Another connection wants this one's place: it stays if the terminal answers.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.challenge-push")]
public sealed record ChallengePush : Push;

/// <summary>Another connection has this one's place.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.replaced-push")]
public sealed record ReplacedPush : Push;

/// <summary>Which terminal shows a QR code; whether the code is good is the terminal's to say.</summary>
[Alias("actors.printing.qr-token")]
public interface IQrTokenGrain : IGrainWithStringKey
{
    /// <summary>Takes the symbols for a terminal; false while another one's code has them.</summary>
    [Alias("bind")]
    Task<bool> BindAsync(string terminal, DateTimeOffset until);

    /// <summary>The terminal's id, or null.</summary>
    [Alias("find"), ReadOnly]
    Task<string?> FindAsync();

    /// <summary>Frees the symbols, when it is this terminal that has them.</summary>
    [Alias("release")]
    Task ReleaseAsync(string terminal);
}

/// <summary>A kiosk without a token: it shows a code, and the staff say by it which terminal it is.</summary>
[Alias("actors.printing.pairing"), Orleans.CodeGeneration.Version(1)]
public interface IPairingGrain : IGrainWithStringKey
{
    /// <summary>Takes the code for a kiosk; false while another one shows it.</summary>
    /// <param name="kiosk">What only the kiosk knows, hashed.</param>
    [Alias("open")]
    Task<bool> OpenAsync(string kiosk, DateTimeOffset until);

    /// <summary>The staff confirm the kiosk that shows the code; false when none does.</summary>
    [Alias("confirm"), AtMostOnce]
    Task<bool> ConfirmAsync(string name);

    /// <summary>Like <see cref="ConfirmAsync"/>, with the token's creator and expiry. Not retried.</summary>
    [Alias("confirm-by"), AtMostOnce]
    Task<bool> ConfirmByAsync(string name, string? confirmedBy, DateTimeOffset? tokenExpiresAt);

    /// <summary>What the kiosk is to do; a name is given out once, and the code is free then.</summary>
    /// <param name="kiosk">What only the kiosk knows, hashed.</param>
    [Alias("claim"), AtMostOnce]
    Task<PairingState> ClaimAsync(string kiosk);
}

/// <summary>How far the pairing of a kiosk is.</summary>
/// <param name="IsKnown">False when its time is over, or another kiosk has the code.</param>
/// <param name="Name">What the staff call the terminal, once they have confirmed it; else null.</param>
/// <param name="ConfirmedBy">Who confirmed it, or null.</param>
/// <param name="TokenExpiresAt">When the kiosk's token must expire, or null for never.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.pairing-info")]
public sealed record PairingState(
    bool IsKnown,
    string? Name,
    string? ConfirmedBy = null,
    DateTimeOffset? TokenExpiresAt = null
);
