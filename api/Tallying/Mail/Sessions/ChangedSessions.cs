namespace Actors.Api.Tallying.Mail;

/// <summary>The sessions that one command moved or called off, as they concern one recipient.</summary>
/// <param name="Sessions">The sessions as they are now. There are none in other notices.</param>
/// <param name="Own">The email without <paramref name="Expected"/>. It can be empty.</param>
/// <param name="Expected">The recipient's tickets without a session, which stay valid.</param>
internal sealed record ChangedSessions(
    ImmutableArray<EventSession> Sessions,
    RequestedMail Own,
    IReadOnlyList<IssuedTicket> Expected
)
{
    /// <summary>Whether the entries that a calendar may hold for the event's first and last day are now wrong.</summary>
    public bool TouchesFirstOrLastDay { get; private init; }

    /// <summary>Whether the email is about more than the tickets and the waiting list of one session.</summary>
    public bool IsCombined => Expected.Count > 0 || Sessions.Length > 1;

    public static async Task<ChangedSessions> ReadAsync(
        RequestedMail requested,
        TicketContext context,
        BundleReader bundles,
        EventSessionStore store,
        CancellationToken cancellationToken
    )
    {
        if (requested is not { Notice: ScheduleNoticeKind.Moved or ScheduleNoticeKind.CalledOff, SessionId: { } id })
        {
            return new([], requested, []);
        }

        var sessions = await store.ListChangedWithAsync(id, cancellationToken);
        var hasSession = requested.Tickets.ToLookup(ticket => ticket.Certificate.SessionId is not null);
        var own = requested with { Tickets = [.. hasSession[true]] };
        if (!hasSession[false].Any() || sessions.IsEmpty)
        {
            return new(sessions, own, []);
        }

        var expected = await bundles.ReadAsync(
            requested with
            {
                Tickets = [.. hasSession[false]],
            },
            context,
            cancellationToken
        );
        var former = await store.FindFormerTimesAsync(id, cancellationToken);
        var details = context.Rules.Event;
        var days = sessions
            .SelectMany(session => new[] { session.Start, session.End })
            .Concat(former is null ? [] : [former.From, former.Until])
            .Select(time => EventDays.GetDate(time, details));
        return new(sessions, own, expected.Tickets)
        {
            TouchesFirstOrLastDay = days.Any(day => day <= details.StartDate || day >= details.EndDate),
        };
    }

    public static bool IsExpected(IssuedTicket ticket, EventSession session) =>
        ticket.Attendance?.IsExpectedAt(session, ticket.Validity.Rules) is true;

    /// <summary>Returns the sessions that concern one of <see cref="Expected"/>. There is at least one.</summary>
    public List<EventSession> ListFor(IssuedTicket ticket)
    {
        var missed = Sessions.Where(session => IsExpected(ticket, session with { IsCalledOff = false })).ToList();
        return missed.Count > 0 ? missed : [.. Sessions];
    }

    /// <summary>Makes a bundle name the sessions that concern its recipient, and say which tickets stay valid.</summary>
    public TicketBundle Describe(TicketBundle bundle, Language language)
    {
        if (!IsCombined)
        {
            return bundle;
        }

        var times = Expected
            .SelectMany(ListFor)
            .Select(session => new TimeWindow(session.Start, session.End))
            .Concat(Own.Tickets.Select(ticket => ticket.Printable.SessionTimes).OfType<TimeWindow>())
            .Concat(
                Own.Parties.Select(party => party.GetValidity(bundle.Tickets[0].Validity.Rules).Session)
                    .OfType<TimeWindow>()
            )
            .Distinct()
            .OrderBy(session => session.From)
            .ToImmutableArray();

        // A banner shortens a long list.
        var names = times.Select(session => SessionTexts.FormatName(language, session, bundle.Tickets[0].Event));
        string[] paragraphs =
        [
            times.Length > TicketTimes.MaxListedPeriods ? string.Join('\n', names) : "",
            bundle.Explanation,
            DescribeExpected(language),
        ];
        return bundle with
        {
            ChangedSessions = times,
            Explanation = string.Join("\n\n", paragraphs.Where(paragraph => paragraph.Length > 0)),
        };
    }

    /// <summary>Says what a call-off does to the recipient's tickets and waiting parties for these sessions.</summary>
    public string DescribeCallOff(Language language) =>
        Own switch
        {
            { IsEmpty: true } => "",
            { Tickets.IsEmpty: true } when Sessions.Length > 1 => language.L(
                "You were on a waiting list, which is now closed."
            ),
            { Tickets.IsEmpty: true } => language.L("You were on its waiting list, which is now closed."),
            _ when IsCombined => language.L("Tickets that were only for a called-off session are no longer valid."),
            { Tickets.Length: 1 } => language.L("Your ticket is no longer valid."),
            _ => language.L("Your tickets for it are no longer valid."),
        };

    private string DescribeExpected(Language language)
    {
        if (Expected.Count == 0)
        {
            return "";
        }

        if (Sessions is [{ IsCalledOff: false } moved] && !Expected.Any(ticket => IsExpected(ticket, moved)))
        {
            return language.L("Your ticket does not cover the new date. It stays valid for the other sessions.");
        }

        if (!Own.Tickets.IsEmpty)
        {
            return language.L("Tickets for every session stay valid.");
        }

        return Expected.Count == 1 ? language.L("Your ticket stays valid.") : language.L("Your tickets stay valid.");
    }
}
