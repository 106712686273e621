namespace Actors.Tallying.Doors;

/// <summary>The dates of a campaign from which the end of its readers' links follows.</summary>
/// <param name="LastDate">
/// The latest of the event's end, its last session and its last dated ticket. Null if the event has no end.
/// </param>
/// <param name="ArchivedAt">When the campaign was archived, or null if it is not.</param>
/// <param name="LastScanAt">When a reader last scanned. It may be null if that was before both other times.</param>
public sealed record LinkDates(DateTimeOffset? LastDate, DateTimeOffset? ArchivedAt, DateTimeOffset? LastScanAt)
{
    private static readonly TimeSpan s_grace = TimeSpan.FromDays(7);

    /// <summary>After archiving, only a door that is in daily use keeps the links open.</summary>
    private static readonly TimeSpan s_graceOfArchivedScan = TimeSpan.FromDays(1);

    /// <summary>Returns when a reader's link ends, or null if the reader has an end of its own, or gets none.</summary>
    public LinkEnd? GetEnd(ReaderInfo reader)
    {
        if (reader.ValidityEnd is not null || (LastDate ?? ArchivedAt) is null)
        {
            return null;
        }

        var afterEvent = LastDate is null ? null : Latest(Add(LastDate, s_grace), Add(LastScanAt, s_grace));
        var afterArchiving = ArchivedAt is null
            ? null
            : Latest(Add(ArchivedAt, s_grace), Add(LastScanAt, s_graceOfArchivedScan));

        // The earlier one counts, so that archiving an event does not open links that have ended.
        var end = afterArchiving is null || afterEvent < afterArchiving ? afterEvent : afterArchiving;
        var afterOpening = Add(Latest(reader.ReopenedAt, reader.ValidityStart), s_grace);
        return new(Latest(end, afterOpening).GetValueOrDefault(), ArchivedAt is null ? s_grace : s_graceOfArchivedScan);
    }

    private static DateTimeOffset? Latest(DateTimeOffset? first, DateTimeOffset? second) =>
        first is null || second > first ? second : first;

    /// <remarks>Some programs give a ticket that never expires the last day of the year 9999.</remarks>
    private static DateTimeOffset? Add(DateTimeOffset? time, TimeSpan grace) =>
        time > DateTimeOffset.MaxValue - grace ? time : time?.ToUniversalTime() + grace;
}
