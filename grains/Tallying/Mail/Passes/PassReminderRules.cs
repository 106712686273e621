namespace Actors.Tallying.Mail;

/// <summary>Decides whether and when the holder of a pass is reminded. All methods are pure functions.</summary>
internal static class PassReminderRules
{
    /// <summary>A ticket that lasts no longer is for one day, even across midnight or a change of the clocks.</summary>
    private static readonly TimeSpan s_longestDay = TimeSpan.FromHours(25);

    /// <summary>Returns the reminder of a ticket's present end, whatever its balance, or null if it gets none.</summary>
    public static DueReminder? Find(CertificateInfo ticket, EntryRules rules, DateTimeOffset now)
    {
        if (
            rules.FindType(ticket.Type) is not { } type
            || !PassExpiry.IsPass(type)
            || !ticket.CanBeIssued
            || ticket.SessionId is not null
            || PermitTickets.IsPermit(ticket)
            || Recipients.GetKey(ticket.Recipient).Length == 0
            || PassExpiry.FindEnd(type, ticket.ValidityEnd) is not { } end
            || end <= now
        )
        {
            return null;
        }

        var renewal = ticket.Pass?.Extensions.LastOrDefault(extension =>
            extension is { IsUndone: false, ValidityEnd: not null } && extension.ValidityEnd == ticket.ValidityEnd
        );
        var start = FindStart(ticket, type);
        var isOneDay = end - start <= s_longestDay || (start is null && type.ValidFor is { Months: 0, Days: 1 });
        if (isOneDay && renewal is null)
        {
            return null;
        }

        var lastDay = PassPeriods.GetLastDay(end, rules);
        DateTimeOffset?[] termStarts = [start, renewal?.Time, renewal?.PreviousEnd];
        DateOnly?[] firstDays =
        [
            termStarts.Max() is { } termStart ? EventDays.GetDate(termStart, rules.Event) : DateOnly.MinValue,
            // An import or an API client renews by stating a later end, which leaves no record of the former one.
            type.ValidFor
                is { } period
                ? lastDay.AddDays(1).AddMonths(-period.Months).AddDays(-period.Days)
                : null,
        ];
        var dueDay = ExpiryReminderRules.GetDueDay(firstDays.Max().GetValueOrDefault(), lastDay);
        return new(PassReminderStore.GetKey(ticket.Campaign, ticket.HolderId), lastDay, dueDay, ticket.Recipient);
    }

    /// <summary>Returns null for a pass that was given only an end, because it may be older than its ticket.</summary>
    private static DateTimeOffset? FindStart(CertificateInfo ticket, TicketType type)
    {
        var periodStart = ticket.Pass is { End: not null } pass ? pass.IssuedAt : null;
        DateTimeOffset?[] starts =
        [
            ticket.ValidityStart ?? periodStart,
            type.Windows?.MinBy(window => window.From)?.From,
        ];
        return starts.Max();
    }
}
