using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>
/// A certificate's check-in state, stored as JSON in the scan log. It holds the current visit and a short history. The
/// history is needed for scans that are uploaded late or retried.
/// </summary>
public sealed record VisitState
{
    /// <summary>The maximum length of <see cref="Displacements"/>. Older ones remain in the scan log.</summary>
    public const int MaxDisplacements = 32;

    /// <summary>
    /// The maximum length of <see cref="Closed"/> and of <see cref="Undone"/>. These lists let a retried scan get its
    /// original outcome. Retries arrive within seconds, so a few items are enough.
    /// </summary>
    public const int MaxHistoryEntries = 8;

    /// <summary>
    /// The ID of the scan that started the current visit, or an empty GUID if the attendee is not inside. Unlike
    /// <see cref="First"/>, it does not change when an earlier scan is uploaded late.
    /// </summary>
    public Guid OpenedBy { get; init; }

    /// <summary>The earliest entry scan of the current visit, or null if the attendee is not inside.</summary>
    public FirstScan? First { get; init; }

    /// <summary>One record for each time that a late upload displaced the first scan, oldest first.</summary>
    public List<Displacement> Displacements { get; init; } = [];

    /// <summary>Whether the certificate is revoked.</summary>
    /// <remarks>
    /// The flag is also stored with the certificate. This copy exists so that a revocation writes a scan log row. If a
    /// duplicate activation of the grain then tries to admit the certificate, its write conflicts with that row.
    /// </remarks>
    public bool Revoked { get; init; }

    /// <summary>
    /// The most recent visits that ended with a check-out, oldest first. A scan that is uploaded late may belong to one
    /// of them.
    /// </summary>
    public List<ClosedVisit> Closed { get; init; } = [];

    /// <summary>The most recent undos that changed this state, with their outcomes. Oldest first.</summary>
    public List<UndoResult> Undone { get; init; } = [];

    /// <summary>
    /// How many times entry-only readers have undone a scan of this certificate. The number is limited, because each
    /// undo lets the certificate be used again.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int EntryReaderUndos { get; init; }

    /// <summary>When the most recent displaced scan was made, or null if no scan was displaced.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public DateTimeOffset? LatestDisplacedAt { get; init; }
}
