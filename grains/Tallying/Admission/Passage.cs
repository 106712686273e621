namespace Actors.Tallying.Admission;

/// <summary>
/// The part of an admitted entry or an exit that the check-in state remembers. It lets the next scan be decided and
/// explained without a read.
/// </summary>
/// <param name="DayEnd">For an entry, when its day ends.</param>
/// <param name="Until">For an entry, when the attendee is checked out automatically, or null for never.</param>
public sealed record Passage(
    Guid Id,
    DateTimeOffset Time,
    Guid Reader,
    string ReaderName,
    DateTimeOffset? DayEnd = null,
    DateTimeOffset? Until = null
)
{
    public static Passage From(Scan scan) =>
        new(scan.EventId, scan.Time, scan.ReaderId, scan.ReaderName, scan.Terms?.DayEnd, scan.Terms?.Until);

    /// <summary>
    /// Compares by time, and then by ID. UUIDs compare like their text in .NET, JavaScript and both databases.
    /// </summary>
    public bool IsBefore(Passage other) => (Time, Id).CompareTo((other.Time, other.Id)) < 0;

    public FirstScan ToFirstScan() => new(Id, Reader, ReaderName, Time);
}
