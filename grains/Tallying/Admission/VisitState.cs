using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>
/// A certificate's check-in state. It holds the current visit, and enough history to decide late uploads and to give a
/// retried scan its original outcome. It is stored as JSON in the scan log.
/// </summary>
public sealed record VisitState
{
    /// <summary>The maximum length of <see cref="Displacements"/>. Older ones remain in the scan log.</summary>
    public const int MaxDisplacements = 32;

    /// <summary>
    /// How many closed visits, and how many undos, are kept to answer retries. Retries arrive within seconds, so a few
    /// are enough.
    /// </summary>
    public const int MaxPast = 8;

    /// <summary>
    /// The ID of the scan that opened the current visit and received the outcome <see cref="ScanOutcome.First"/>.
    /// Unlike <see cref="First"/>, it does not change when an earlier scan is uploaded late. Empty if the attendee is
    /// not inside.
    /// </summary>
    public Guid OpenedBy { get; init; }

    /// <summary>The earliest entry scan of the current visit, or null if the attendee is not inside.</summary>
    public FirstScan? First { get; init; }

    /// <summary>The cases in which an earlier scan, uploaded late, replaced the first scan. Oldest first.</summary>
    public List<Displacement> Displacements { get; init; } = [];

    /// <summary>
    /// Whether the certificate is revoked. The flag is copied here so that the scan log's sequence number check covers
    /// it. Otherwise a duplicate activation of the grain could admit a revoked certificate.
    /// </summary>
    public bool Revoked { get; init; }

    /// <summary>
    /// The most recent visits that ended with a check-out, oldest first. A scan that is uploaded late may belong to one
    /// of them.
    /// </summary>
    public List<ClosedVisit> Closed { get; init; } = [];

    /// <summary>The most recent undos that changed this state, with their outcomes. Oldest first.</summary>
    public List<UndoAnswer> Undone { get; init; } = [];

    /// <summary>
    /// How many times entry-only readers have changed this state with an undo. The count is limited, because an undo
    /// lets the certificate be used again.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int EntryReaderUndos { get; init; }

    /// <summary>
    /// The time of the latest entry scan that was replaced as first scan by an earlier one, or null if there is none.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public DateTimeOffset? LatestDisplacedAt { get; init; }
}
