namespace Actors.Tallying.Ticketing;

/// <summary>An admitted entry that counts towards attendance.</summary>
/// <param name="SessionId">See <see cref="Tallying.Scan.SessionId"/>.</param>
internal sealed record AttendeeEntry(FirstScan Scan, string Zone, string? Gate, Guid? SessionId)
{
    public static AttendeeEntry From(Scan entry) =>
        new(Passage.From(entry).ToFirstScan(), entry.ZoneId, entry.Gate, entry.SessionId);
}
