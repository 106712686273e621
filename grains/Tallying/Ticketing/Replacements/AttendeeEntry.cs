namespace Actors.Tallying.Ticketing;

/// <summary>An admitted entry that counts towards attendance.</summary>
internal sealed record AttendeeEntry(FirstScan Scan, string Zone, string? Gate)
{
    public static AttendeeEntry From(Scan entry) => new(Passage.From(entry).ToFirstScan(), entry.ZoneId, entry.Gate);
}
