namespace Actors.Tallying.Attendees;

/// <summary>The time from an entry to the next exit from the same zone. Either scan can be missing.</summary>
public sealed record AttendeeStay(string Zone, DateTimeOffset? Entry, DateTimeOffset? Exit)
{
    /// <summary>Pairs an attendee's scans, in order of time. An automatic check-out is not an exit.</summary>
    public static IEnumerable<AttendeeStay> List(Attendee attendee) =>
        attendee
            .History.GetPassages(attendee.Certificate.Id)
            .OrderBy(scan => (scan.Time, scan.EventId))
            .GroupBy(scan => scan.ZoneId, StringComparer.Ordinal)
            .SelectMany(Pair)
            .OrderBy(stay => stay.Entry ?? stay.Exit);

    private static List<AttendeeStay> Pair(IEnumerable<Scan> passages)
    {
        List<AttendeeStay> stays = [];
        Scan? previous = null;
        foreach (var scan in passages)
        {
            if (scan.Type == TallyEventType.Seen)
            {
                stays.Add(new(scan.ZoneId, scan.Time, Exit: null));
            }
            else if (previous is { Type: TallyEventType.Seen } && IsExitOf(previous, scan))
            {
                stays[^1] = stays[^1] with { Exit = scan.Time };
            }
            else
            {
                stays.Add(new(scan.ZoneId, Entry: null, scan.Time));
            }

            previous = scan;
        }

        return stays;
    }

    /// <remarks>A door can have seen the exit before staff cleared the stay, and have uploaded it afterwards.</remarks>
    private static bool IsExitOf(Scan entry, Scan exit) =>
        (
            Passage.From(entry) with
            {
                IsCleared = entry.Terms is { IsCleared: true } && exit.Answer != ScanAnswer.Left,
            }
        ).AwaitsExitAt(exit.Time);
}
