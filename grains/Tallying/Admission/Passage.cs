using System.Text.Json.Serialization;

namespace Actors.Tallying.Admission;

/// <summary>
/// The part of an admitted entry or an exit that the check-in state remembers. It lets the next scan be decided and
/// explained without a read.
/// </summary>
/// <param name="DayEnd">For an entry, when its day ends.</param>
/// <param name="Until">For an entry, when the stay ends even without an exit, or null for never.</param>
/// <param name="IsCleared">See <see cref="EntryTerms.IsCleared"/>.</param>
public sealed record Passage(
    Guid Id,
    DateTimeOffset Time,
    Guid Reader,
    string ReaderName,
    DateTimeOffset? DayEnd = null,
    DateTimeOffset? Until = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsCleared = false
)
{
    /// <summary>How long after the end of a stay an attendee without an exit counts as not checked out.</summary>
    public static readonly TimeSpan LateExitPeriod = TimeSpan.FromHours(24);

    public static Passage From(Scan scan) =>
        new(
            scan.EventId,
            scan.Time,
            scan.ReaderId,
            scan.ReaderName,
            scan.Terms?.DayEnd,
            scan.Terms?.Until,
            scan.Terms is { IsCleared: true }
        );

    /// <summary>For an entry, returns whether an exit at the given time belongs to its stay.</summary>
    public bool AwaitsExitAt(DateTimeOffset time) => !IsCleared && !(time - Until >= LateExitPeriod);

    /// <summary>
    /// Compares by time, and then by ID. UUIDs compare like their text in .NET, JavaScript and both databases.
    /// </summary>
    public bool IsBefore(Passage other) => (Time, Id).CompareTo((other.Time, other.Id)) < 0;

    public FirstScan ToFirstScan() => new(Id, Reader, ReaderName, Time);
}
