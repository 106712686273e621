using System.Collections.Concurrent;

namespace Actors.Tallying.Tests.Rules;

/// <summary>States what the policies mean in another way than the product does, and shares no logic with it.</summary>
internal static class AdmissionOracle
{
    private const int SlotCount = 300 * 48;

    private static readonly TimeSpan s_slot = TimeSpan.FromMinutes(30);
    private static readonly DateTimeOffset s_origin = AdmissionHistory.Start.AddDays(-2);
    private static readonly ConcurrentDictionary<TimeOnly, int[]> s_dayNumbers = new();

    /// <summary>Returns a zone's entries and exits that took place and were not undone, oldest first.</summary>
    public static List<Scan> GetPassages(IReadOnlyCollection<Scan> events, string zone) =>
        [
            .. events
                .Where(scan => (scan.Zone ?? "main") == zone)
                .Where(scan => scan.Type == TallyEventType.Exit || scan.Answer == ScanAnswer.Admitted)
                .Where(scan => !events.Any(undo => Cancels(undo, scan)))
                .OrderBy(scan => scan.Time)
                .ThenBy(scan => scan.EventId.ToString(), StringComparer.Ordinal),
        ];

    /// <summary>
    /// Returns the number of entries minus the number of allowances that they used. A certificate has one allowance for
    /// each day, week or month, for each stay, or for each entry up to the limit.
    /// </summary>
    public static int CountExcess(IEnumerable<Scan> passages, Zone zone)
    {
        var allowances = new HashSet<(int, int)>();
        var entries = 0;
        var exits = 0;
        foreach (var passage in passages)
        {
            if (passage.Type == TallyEventType.Exit)
            {
                exits++;
                continue;
            }

            var day = GetDayNumber(passage.Time, zone.DayEnds);
            var allowance = zone.Policy switch
            {
                EntryPolicy.Once => (0, 0),
                EntryPolicy.Limited => (Math.Min(entries, zone.Max!.Value - 1), 0),
                EntryPolicy.Daily => (0, day),
                // Day number 0 is a Monday.
                EntryPolicy.Weekly => (0, (day + 1 - (int)zone.WeekStarts!.Value) / 7),
                EntryPolicy.Monthly => (0, DateOnly.FromDayNumber(day).Month),
                EntryPolicy.AfterExit => (exits, zone.CheckOut ? day : 0),
                _ => (entries, 0),
            };
            allowances.Add(allowance);
            entries++;
        }

        return entries - allowances.Count;
    }

    /// <summary>Returns whether an attendee with these passages in one zone is inside at a later time.</summary>
    public static bool IsInside(List<Scan> passages, AdmissionHistory history, DateTimeOffset time)
    {
        if (passages is not [.., { Type: TallyEventType.Seen } entry])
        {
            return false;
        }

        var version = Array.FindLast(history.Rules, candidate => candidate.From <= entry.Time) ?? history.Rules[0];
        var zone = version.Zones.Single(candidate => candidate.Id == (entry.Zone ?? "main"));
        var (_, ticket) = Array.FindLast(history.Ticket, candidate => candidate.From <= entry.Time)
            ?? history.Ticket[0];
        var isSameDay = GetDayNumber(time, zone.DayEnds) <= GetDayNumber(entry.Time, zone.DayEnds);
        if (ticket.SessionId is null)
        {
            return !zone.CheckOut || isSameDay;
        }

        var endsEachDay = zone is { CheckOut: true, CheckOutDuringSessions: true };
        return entry.Time < ticket.ValidityEnd ? time < ticket.ValidityEnd && (isSameDay || !endsEachDay) : isSameDay;
    }

    private static bool Cancels(Scan undo, Scan scan) =>
        undo.RelatedEventId == scan.EventId && (undo.ReaderId == scan.ReaderId || undo.ReaderId == Guid.Empty);

    private static int GetDayNumber(DateTimeOffset time, TimeOnly dayEnds) =>
        s_dayNumbers.GetOrAdd(dayEnds, NumberDays)[(time - s_origin).Ticks / s_slot.Ticks];

    /// <summary>Numbers the days by reading a clock in Paris every half hour. The number never decreases.</summary>
    private static int[] NumberDays(TimeOnly dayEnds)
    {
        var paris = TimeZones.Find("Europe/Paris");
        var numbers = new int[SlotCount];
        for (var slot = 1; slot < SlotCount; slot++)
        {
            var local = TimeZoneInfo.ConvertTime(s_origin + (s_slot * slot), paris).DateTime;
            var day = DateOnly.FromDateTime(local).DayNumber - (TimeOnly.FromDateTime(local) < dayEnds ? 1 : 0);
            numbers[slot] = Math.Max(numbers[slot - 1], day);
        }

        return numbers;
    }
}
