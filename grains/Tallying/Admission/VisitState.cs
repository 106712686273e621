using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>
/// The small hot state of a certificate, apart from what it says: who counts as its first scan, and what a repeated
/// event needs to get its old answer.
/// </summary>
public sealed record VisitState
{
    /// <summary>Displacements remembered; older ones have long been recorded in the log.</summary>
    public const int MaxDisplacements = 32;

    /// <summary>Visits and undos remembered; whoever repeats an event does so within seconds.</summary>
    public const int MaxPast = 8;

    /// <summary>The event that was answered "first": it stays so for good.</summary>
    public Guid OpenedBy { get; init; }

    /// <summary>The scan that counts as the first now, by corrected time.</summary>
    public FirstScan? First { get; init; }

    /// <summary>Who took whose place, the oldest first.</summary>
    public List<Displacement> Displacements { get; init; } = [];

    /// <summary>
    /// Repeats the certificate's revocation, so that each scan is decided against it by the compare-and-set of this
    /// row, even when for a moment two activations exist.
    /// </summary>
    public bool Revoked { get; init; }

    /// <summary>Visits that ended by an exit, the newest last: what is late may belong to one of them.</summary>
    public List<ClosedVisit> Closed { get; init; } = [];

    /// <summary>Events that took something back, and what they were answered, the newest last.</summary>
    public List<UndoAnswer> Undone { get; init; } = [];

    /// <summary>How many undos by entry readers have changed this state.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int EntryReaderUndos { get; init; }

    /// <summary>The time of the latest entry that lost its place to an earlier one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public DateTimeOffset? LatestDisplacedAt { get; init; }
}
