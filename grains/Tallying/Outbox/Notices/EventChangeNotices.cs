namespace Actors.Tallying.Outbox;

/// <summary>Emails a new date, time or place of a whole event to everyone whom it concerns.</summary>
public sealed class EventChangeNotices(
    Tables tables,
    ScheduleNotices notices,
    AttendeeMessageStore messages,
    TicketMailStore ticketMails,
    TimeProvider time
)
{
    /// <summary>Returns the tickets and waiting parties that a change concerns, even without an address.</summary>
    /// <param name="movesTickets">Whether the tickets that have their own dates move with the event.</param>
    public async Task<IReadOnlyList<Addressee>> ListAudienceAsync(
        string campaign,
        EntryRules known,
        EntryRules next,
        bool movesTickets,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var isNewEdition = EventHours.IsOver(known, now) && await HasEntriesAsync(campaign, cancellationToken);
        if (isNewEdition || next.Event.IsCalledOff || EventHours.IsOver(next, now))
        {
            return [];
        }

        var holders = await ListHoldersAsync(campaign, known, next, movesTickets, cancellationToken);
        return known.Event.IsChangedBy(next.Event)
            ? [.. holders, .. await messages.ListWaitingAsync(campaign, session: null, type: null, cancellationToken)]
            : holders;
    }

    /// <summary>Requests one email for each address. A repeat only adds missing addresses.</summary>
    internal async Task RequestAsync(
        string campaign,
        EntryRules known,
        EntryRulesHistory history,
        bool movesTickets,
        CancellationToken cancellationToken
    )
    {
        var audience = await ListAudienceAsync(campaign, known, history.GetCurrent(), movesTickets, cancellationToken);
        if (audience.Count == 0)
        {
            return;
        }

        var site = (await ticketMails.FindTemplateAsync(campaign, cancellationToken))?.Site ?? "";
        var notice = new ScheduleNotice(ScheduleNoticeKind.Moved, SessionId: null, FindRevision(history), site)
        {
            Others = [.. audience.Where(addressee => !addressee.IsWaiting)],
        };
        await notices.RequestAsync(campaign, notice, cancellationToken);
    }

    /// <summary>Returns the revision that gave the event its dates and place. It identifies the notice.</summary>
    private static int FindRevision(EntryRulesHistory history)
    {
        var current = history.GetCurrent().Event;
        var unchanged = history
            .Versions.Reverse()
            .TakeWhile(rules =>
                rules.Event.HasVenueOf(current)
                && (current.HasSessions || rules.Event.GetSchedule() == current.GetSchedule())
            )
            .Count();
        return (int)history.Revision - unchanged + 1;
    }

    private ValueTask<bool> HasEntriesAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            $"SELECT 1 FROM tally_event WHERE campaign = @campaign AND passage = {PassageSql.Entry} LIMIT 1",
            new { campaign },
            cancellationToken
        );

    /// <summary>A new place concerns every valid ticket, and new dates those whose own times change.</summary>
    private async Task<IReadOnlyList<Addressee>> ListHoldersAsync(
        string campaign,
        EntryRules known,
        EntryRules next,
        bool movesTickets,
        CancellationToken cancellationToken
    )
    {
        var hasNewVenue = known.Event.IsRelocatedBy(next.Event);
        if (!hasNewVenue && known.Event is not { HasSessions: false, StartDate: not null })
        {
            return [];
        }

        var rows = await notices.ListHolderRowsAsync(
            campaign,
            new(ScheduleNoticeKind.Moved, SessionId: null, Revision: 0, Site: ""),
            cancellationToken
        );
        return
        [
            .. rows.GroupBy(row => (row.TicketType, row.ValidityStart, row.ValidityEnd))
                .Where(alike => hasNewVenue || HasNewTimes(alike.First()))
                .SelectMany(alike => alike.Select(row => row.ToAddressee())),
        ];

        bool HasNewTimes(NoticeHolderRow row) =>
            (movesTickets && (row.ValidityStart ?? row.ValidityEnd) is not null)
            || !row.GetTimes(known).Periods.SequenceEqual(row.GetTimes(next).Periods);
    }
}
