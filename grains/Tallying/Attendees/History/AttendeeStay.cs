namespace Actors.Tallying.Attendees;

/// <summary>The time from an entry to the next exit from the same zone. Either scan can be missing.</summary>
public sealed record AttendeeStay(string Zone, DateTimeOffset? Entry, DateTimeOffset? Exit)
{
    /// <summary>One of <see cref="PresenceStates"/>.</summary>
    public string Presence { get; init; } = Exit is null ? PresenceStates.NoExitRecorded : PresenceStates.CheckedOut;

    /// <summary>
    /// For a ticket that was transferred, the certificate that began the stay, or an empty UUID if that is unknown.
    /// Otherwise null.
    /// </summary>
    public Guid? ShownCertificate { get; init; }

    /// <summary>The <see cref="Scan.SessionId"/> of the stay's first scan.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>Pairs an attendee's scans, in order of time. The end of a stay is not an exit.</summary>
    public static IEnumerable<AttendeeStay> List(Attendee attendee, DateTimeOffset now) =>
        attendee
            .History.GetPassages(attendee.Certificate.Id)
            .OrderBy(scan => (scan.Time, scan.EventId))
            .GroupBy(scan => scan.ZoneId, StringComparer.Ordinal)
            .SelectMany(passages => Pair(attendee, passages, now))
            .OrderBy(stay => stay.Entry ?? stay.Exit);

    private static List<AttendeeStay> Pair(Attendee attendee, IEnumerable<Scan> passages, DateTimeOffset now)
    {
        List<AttendeeStay> stays = [];
        Scan? previous = null;
        foreach (var scan in passages)
        {
            if (scan.Type == TallyEventType.Seen)
            {
                stays.Add(
                    new(scan.ZoneId, scan.Time, Exit: null)
                    {
                        ShownCertificate = FindShown(scan),
                        SessionId = scan.SessionId,
                    }
                );
            }
            else if (previous is { Type: TallyEventType.Seen } && IsExitOf(previous, scan))
            {
                stays[^1] = stays[^1] with { Exit = scan.Time, Presence = PresenceStates.CheckedOut };
            }
            else
            {
                stays.Add(
                    new(scan.ZoneId, Entry: null, scan.Time)
                    {
                        ShownCertificate = FindShown(scan),
                        SessionId = scan.SessionId,
                    }
                );
            }

            previous = scan;
        }

        if (previous is { Type: TallyEventType.Seen })
        {
            stays[^1] = stays[^1] with
            {
                Presence = new ZoneVisit(previous.ZoneId).Append(previous).GetPresenceAt(now)!,
            };
        }

        return stays;

        Guid? FindShown(Scan scan) =>
            attendee.Certificate.HolderId == attendee.Certificate.TicketId
                ? null
                : attendee.History.GetScannedCertificate(scan.EventId);
    }

    /// <remarks>A door can have seen the exit before staff cleared the stay, and have uploaded it afterwards.</remarks>
    private static bool IsExitOf(Scan entry, Scan exit)
    {
        var stay = Passage.From(entry);
        return (exit.Answer == ScanAnswer.Left ? stay with { IsCleared = false } : stay).AwaitsExitAt(exit.Time);
    }
}
