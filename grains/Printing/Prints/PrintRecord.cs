namespace Actors.Printing;

/// <summary>One print of one file, from its order to its refund (a row of <c>print_fact</c>).</summary>
/// <param name="Member">The owner's member ID, <see cref="GuestAccount.Id"/>, or null.</param>
/// <param name="Job">Null if the print was refused, or its job is not known.</param>
/// <param name="Ordinal">The position of the file in its job.</param>
/// <param name="Options">The options that the terminal was given, or null if they are not known.</param>
/// <param name="Ordered">The sheets that the whole print takes.</param>
/// <param name="At">When the terminal began the print, or else when it was ordered. It counts for that day.</param>
/// <param name="Reason">Why the print has its state, as in <see cref="PrintProgress.Reason"/>.</param>
/// <param name="Fault">The last fault of the printer that stopped it, or null.</param>
/// <param name="Sheet">The terminal's last count of this print's sheets, or null if it has reported none.</param>
/// <param name="Sheets">The sheets that came out, as far as the terminal can tell. They are the charge.</param>
/// <param name="Released">The part of <paramref name="Sheets"/> that a release covered.</param>
/// <param name="Refund">Null if the print was not refunded, and no refund was requested.</param>
public sealed record PrintRecord(
    Guid Id,
    Guid File,
    long? Member,
    string Terminal,
    Guid? Job,
    int Ordinal,
    PrintOptions? Options,
    int Ordered,
    DateTimeOffset QueuedAt,
    DateTimeOffset At,
    PrintState State = PrintState.Queued,
    PrintPhase Phase = PrintPhase.Open,
    string? Reason = null,
    string? Fault = null,
    int? Sheet = null,
    int Sheets = 0,
    int Released = 0,
    bool IsRefunded = false,
    RefundStatus? Refund = null
)
{
    public bool IsOpen => Phase is PrintPhase.Open;

    /// <summary>Whether more sheets are expected. None are from a terminal that has disappeared.</summary>
    public bool IsInProgress => IsOpen && State is not PrintState.Unknown;

    /// <summary>The sheets that the print reserves in its owner's quota.</summary>
    public int Held => IsInProgress ? Ordered - Sheets : 0;

    /// <summary>Whether nothing of the print can have come out yet.</summary>
    public bool IsWaiting => IsOpen && (State is PrintState.Queued || (State is PrintState.Stopped && Sheet is 0));

    public bool IsWaitingOrPaused => IsOpen && State is PrintState.Queued or PrintState.Stopped or PrintState.Unknown;

    /// <summary>Whether the print counts towards a limit, may still do so, or has a refund to show.</summary>
    public bool IsCounted =>
        Member is not null && !SampleIds.IsSample(Terminal) && (IsOpen || Sheets > 0 || Refund is not null);

    public bool IsWithin(CancelScope scope) =>
        scope switch
        {
            CancelScope.Waiting => IsWaiting,
            CancelScope.WaitingOrPaused => IsWaitingOrPaused,
            _ => IsOpen,
        };

    /// <summary>Returns the new prints of a job. Badges have none, because quotas and statistics ignore them.</summary>
    public static IEnumerable<PrintRecord> ForJob(string terminal, QueuePrintJob job, DateTimeOffset now) =>
        job
            .Files.Where(file => !BadgeJob.IsBadge(file))
            .Select(
                (file, ordinal) =>
                    new PrintRecord(
                        file.Print,
                        file.File,
                        file.Owner,
                        terminal,
                        job.Id,
                        ordinal,
                        file.Options,
                        file.Sheets,
                        QueuedAt: now,
                        At: now
                    )
            );
}
