namespace Actors.Tallying.Doors;

/// <summary>
/// Bounds the log rows of one reader that change nothing: refusals, unknown tickets, resolutions, rejected undos and
/// exits of attendees who were not inside.
/// </summary>
/// <remarks>
/// It is a token bucket that fills as fast as people can walk through one door, also while the reader is offline, so
/// that a real backlog fits. A batch can overdraw it, and the debt then delays the next.
/// </remarks>
/// <param name="perMinute">See <see cref="TallyingOptions.MaxPassagesPerMinute"/>.</param>
internal sealed class RefusalAllowance(int perMinute)
{
    private const double InitialMinutes = 15;

    /// <summary>By default, this is 10,800 rows, which is more than one request can upload.</summary>
    private const double MaxMinutes = 90;

    private double _rows = InitialMinutes * perMinute;
    private DateTimeOffset? _filledAt;

    /// <summary>Returns whether a row is logged even if its reader has used up the allowance.</summary>
    /// <param name="before">The certificate's state without the row.</param>
    public static bool IsExempt(TallyRow row, AdmissionState before) =>
        row.Scan switch
        {
            // The entry may still be on an offline phone, so a ticket's first exit is kept even without an effect.
            { Type: TallyEventType.Exit, IsPassage: true } => row.Decision.Effect is ScanEffect.CheckedOut
                || before.GetVisit(row.Scan.ZoneId).LastExit is null,
            { Type: TallyEventType.Undo } => row.Counts is not null,
            _ => row.Scan.IsPassage,
        };

    /// <param name="createdAt">When the reader was created.</param>
    public bool IsUsedUp(DateTimeOffset createdAt, DateTimeOffset now)
    {
        var elapsed = now - (_filledAt ?? createdAt);
        _rows = Math.Min(_rows + Math.Max(0, elapsed.TotalMinutes) * perMinute, MaxMinutes * perMinute);
        _filledAt = now;
        return _rows < 1;
    }

    public void AddRow() => _rows--;
}
