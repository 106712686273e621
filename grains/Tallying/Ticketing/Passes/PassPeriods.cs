namespace Actors.Tallying.Ticketing;

/// <summary>Works out when a pass ends. Periods are whole days in the event's time zone.</summary>
public static class PassPeriods
{
    /// <summary>
    /// Completes a save. A certificate that gets a type with a period also gets an end, unless the edit states one.
    /// That end follows a corrected start until the pass is renewed.
    /// A shop that sends its original dates again does not cancel a period or a renewal.
    /// </summary>
    /// <param name="next">The result of applying the edit to <paramref name="current"/>.</param>
    public static CertificateInfo ApplyTo(
        CertificateInfo next,
        CertificateInfo current,
        TicketEdit edit,
        EntryRules rules,
        DateTimeOffset now
    )
    {
        if (edit.Pass is not null)
        {
            return next;
        }

        var pass = current.Pass;
        var end = next.ValidityEnd;
        var period = rules.FindType(next.Type)?.ValidFor;
        var isNewStart = pass is { End: not null, StatedEnd: null } && next.ValidityStart != current.ValidityStart;
        var restarts = next.Type != current.Type || edit.Widens(current) || (isNewStart && period is not null);
        if (pass is { End: { } ownEnd })
        {
            // A caller that has read the current content and states another end means that end.
            var keepsEnd = end == ownEnd || (end == pass.StatedEnd && edit.Expected is null);
            var isRenewed = pass.Extensions.Any(extension => !extension.IsUndone && extension.ValidityEnd == ownEnd);
            if (keepsEnd && (isRenewed || !restarts))
            {
                return next with { ValidityEnd = ownEnd };
            }

            end = keepsEnd ? pass.StatedEnd : end;
            pass = pass with { End = null, StatedEnd = null };
        }

        if (restarts && end is null && period is not null)
        {
            pass = Start(pass, period, next.ValidityStart, rules, edit.IssuedAt ?? now);
            end = pass.End;
        }

        return next with
        {
            ValidityEnd = end,
            Pass = pass,
        };
    }

    /// <summary>
    /// Returns the end after one more period, or null if there is no end or no period. An early renewal loses no days,
    /// and a late one starts today.
    /// </summary>
    public static DateTimeOffset? FindRenewedEnd(CertificateInfo certificate, EntryRules rules, DateTimeOffset now)
    {
        if (
            certificate.ValidityEnd is not { } end
            || certificate.SessionId is not null
            || PermitTickets.IsPermit(certificate)
            || EventDays.IsUnlimited(end)
            || rules.FindType(certificate.Type)?.ValidFor is not { } period
        )
        {
            return null;
        }

        var firstDay = end > now ? GetLastDay(end, rules).AddDays(1) : EventDays.GetDate(now, rules.Event);
        return GetEnd(firstDay, period, rules);
    }

    /// <summary>Returns the last day before an exclusive end.</summary>
    public static DateOnly GetLastDay(DateTimeOffset end, EntryRules rules) =>
        EventDays.FindDayStartingAt(end, rules)?.AddDays(-1) ?? EventDays.GetDate(end.AddTicks(-1), rules.Event);

    /// <summary>Returns the exclusive end of a day.</summary>
    public static DateTimeOffset GetEndOf(DateOnly day, EntryRules rules) =>
        DayEnds.ToInstant(day.AddDays(1), TimeOnly.MinValue, TimeZones.Find(rules.Event.TimeZone));

    /// <summary>Starts a period on the first day of validity or, if there is none, on the day of issue.</summary>
    internal static Pass Start(
        Pass? pass,
        PassPeriod period,
        DateTimeOffset? validityStart,
        EntryRules rules,
        DateTimeOffset now
    )
    {
        pass ??= Pass.Empty;
        var issuedAt = pass.IssuedAt ?? now;
        var start = validityStart is { } stated && !EventDays.IsUnlimited(stated) ? stated : issuedAt;
        return pass with { IssuedAt = issuedAt, End = GetEnd(EventDays.GetDate(start, rules.Event), period, rules) };
    }

    private static DateTimeOffset GetEnd(DateOnly firstDay, PassPeriod period, EntryRules rules)
    {
        // A month that is too short to have the first day's number is included whole.
        var later = firstDay.AddMonths(period.Months);
        return GetEndOf(later.Day < firstDay.Day ? later : later.AddDays(period.Days - 1), rules);
    }
}
