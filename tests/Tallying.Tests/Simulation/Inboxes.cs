using System.Text.RegularExpressions;
using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>What each person was told by email and has in a calendar, with the invariants of messages.</summary>
internal sealed partial class Inboxes(FairWorld world)
{
    public const string Confirmation = "Confirm your sign-up";
    public const string Waiting = "You are on the waiting list";
    public const string Offer = "A place is available for you";

    private const string Reminder = "We look forward to seeing you";

    private readonly Dictionary<(Person? Person, string Session), string> _toldTimes = [];
    private readonly HashSet<(Person? Person, string Session)> _toldCallOffs = [];
    private readonly Dictionary<(Person? Person, int Chain), HashSet<string>> _emailedTimes = [];
    private readonly List<SavedEntry> _calendar = [];
    private readonly Dictionary<string, string> _checkedPages = [];
    private readonly HashSet<string> _sentOffers = [];
    private readonly HashSet<Person?> _changedDates = [];
    private int _readCount;
    private int _countAtRestore;
    private bool _wasMailDown;

    /// <summary>The job that requests reminders runs every five minutes.</summary>
    public static TimeSpan ReminderDelay { get; } = TimeSpan.FromMinutes(6);

    public bool HasUnread => world.Mail.All.Count > _readCount;

    /// <summary>The link that was emailed for each certificate.</summary>
    public Dictionary<string, string> TicketLinks { get; } = [];

    /// <summary>The people who have been erased, and have not appeared again.</summary>
    public HashSet<Person?> Erased { get; } = [];

    private FairViews Views => world.Views;

    private IEnumerable<Email> Emails => world.Mail.All.Skip(_countAtRestore);

    [GeneratedRegex("/ticket/fair/(?<id>[0-9a-f-]{36})[?]", RegexOptions.NonBacktracking)]
    public static partial Regex TicketLink { get; }

    /// <summary>Returns the sign-up links that a person got with a subject, oldest first.</summary>
    public IEnumerable<string> ListSignUpLinks(Person person, string subject = "") =>
        Emails
            .Where(email =>
                email.To == person.GetEmail() && email.Subject.StartsWith(subject, StringComparison.Ordinal)
            )
            .SelectMany(email => email.Links)
            .Where(link => link.Contains("/sign-ups/", StringComparison.Ordinal));

    public IEnumerable<SignUpView> ListUnsentOffers() =>
        Views.SignUps.Where(signUp => signUp.State is "offered" && !_sentOffers.Contains(IdentifyOffer(signUp)));

    public bool GotOfferSince(Person? person, DateTimeOffset time) =>
        Emails.Any(email =>
            People.FindByEmail(email.To) == person
            && email.At >= time
            && email.Subject.StartsWith(Offer, StringComparison.Ordinal)
        );

    /// <remarks>A restore loses what happened after the backup, so earlier emails prove nothing.</remarks>
    public void OnRestored()
    {
        _countAtRestore = world.Mail.All.Count;
        _toldTimes.Clear();
        _emailedTimes.Clear();
        _calendar.Clear();
    }

    /// <summary>A person adds a cancelled ticket to the calendar again if staff issue it anew.</summary>
    public void OnReissued(TicketView ticket) => _calendar.RemoveAll(saved => saved.Chain == ticket.Chain);

    /// <summary>Checks that each new email is true.</summary>
    public async Task ReadAsync()
    {
        var unread = world.Mail.All.Skip(_readCount).ToList();
        _readCount += unread.Count;
        foreach (var email in unread)
        {
            var person = People.FindByEmail(email.To);
            Invariant.Holds("withdrawals: an erased person gets no email", !Erased.Contains(person), $"{email}");
            await ReadFormerTimesAsync(email, person);
            world.CheckSeparately(() => ReadNotice(email, person));
            foreach (var link in email.Links.Where(link => TicketLink.IsMatch(link)))
            {
                await ReadTicketAsync(email, link);
            }
        }
    }

    /// <summary>Checks that the links show the current state, and that each due email has arrived.</summary>
    public async Task CheckAsync()
    {
        _wasMailDown = world.Mail.IsDown;
        foreach (var (id, link) in TicketLinks)
        {
            await CheckTicketPageAsync(Views.FindTicket(id), id, link);
        }

        foreach (var (person, session) in _toldTimes.Keys.ToList())
        {
            var hasPlace =
                Views.Tickets.Exists(ticket => ticket.IsUsable && ticket.Owner == person && ticket.SessionId == session)
                || Views.ListSignUps(person, "waiting", "offered").Any(signUp => signUp.SessionId == session);
            if (!hasPlace)
            {
                _toldTimes.Remove((person, session));
            }
        }

        // A calendar entry follows the holder, so it stops at a transfer, even if the ticket comes back.
        _calendar.RemoveAll(saved =>
            Views.LiveTickets.Any(ticket => ticket.Chain == saved.Chain && ticket.Owner != saved.Owner)
        );
        if (world.Mail.IsDown || world.Installation.WasRestored)
        {
            return;
        }

        // An offer that began in the last moments of a step has its minute in the next one.
        var unsent = ListUnsentOffers().IntersectBy(world.Before.SignUps.Select(IdentifyOffer), IdentifyOffer);
        Invariant.Holds("messages: an offer is emailed", !unsent.Any(), string.Join('\n', unsent));

        foreach (
            var ticket in Views.LiveTickets.Where(ticket =>
                ticket is { IsUsable: true, SessionId.Length: > 0, Recipient.Length: > 0 }
            )
        )
        {
            var session = Views.FindSession(ticket.SessionId)!;
            var hasMoved =
                world.Before.FindSession(session.Id)?.Times != session.Times && world.Now < session.Times.Until;
            var isTold = _toldTimes.GetValueOrDefault((ticket.Owner, session.Id)) == await FormatAsync(session.Times);
            Invariant.Holds(
                "messages: a holder is told of a move",
                !hasMoved || isTold || !TicketLinks.ContainsKey(ticket.Id),
                $"{ticket}"
            );
        }

        foreach (var signUp in Views.Queue.Where(signUp => signUp.SessionId.Length > 0))
        {
            var session = Views.FindSession(signUp.SessionId)!;
            var hasMoved =
                world.Before.FindSession(session.Id)?.Times != session.Times && world.Now < session.Times.From;
            var isTold = _toldTimes.GetValueOrDefault((signUp.Owner, session.Id)) == await FormatAsync(session.Times);
            Invariant.Holds("messages: the waiting list is told of a move", !hasMoved || isTold, $"{signUp}");
        }

        CheckReminders();
        CheckCallOffs();
        _calendar.ForEach(saved => world.CheckSeparately(() => CheckCalendar(saved)));
    }

    public void CheckCancelled(TicketView ticket) =>
        Invariant.Holds(
            "messages: cancelling a ticket cancels its calendar entry",
            world.Mail.IsDown
                || _calendar.Find(entry => entry.Chain == ticket.Chain && entry.Owner == ticket.Owner) is not { } saved
                || GetShown(saved).IsCancelled,
            $"{ticket}"
        );

    public bool HasChangedDate(Person person) => _changedDates.Contains(person);

    /// <summary>Checks and follows the calendar entry of a ticket whose holder has changed its date.</summary>
    public void CheckDateChanged(TicketView ticket, SessionView session)
    {
        _changedDates.Add(ticket.Owner);
        var index = _calendar.FindIndex(entry => entry.Chain == ticket.Chain && entry.Owner == ticket.Owner);
        if (index < 0 || world.Mail.IsDown)
        {
            return;
        }

        var shown = GetShown(_calendar[index]);
        Invariant.Holds(
            "messages: a date change updates the calendar entry",
            !shown.IsCancelled && (shown.Start, shown.End) == (session.Times.From, session.Times.Until),
            $"{shown}"
        );
        _calendar[index] = _calendar[index] with { SessionId = session.Id };
    }

    /// <summary>An offer stays the same one if its party becomes smaller.</summary>
    private static string IdentifyOffer(SignUpView signUp) =>
        $"{signUp.Id} {signUp.State} {signUp.SessionId} {signUp.Line["expiresAt"]}";

    private static bool Mentions(Email email, DateTimeOffset time) =>
        email.Text.Contains(FairWorld.FormatLocal(time, "HH:mm"), StringComparison.Ordinal);

    private async Task<string> FormatAsync(TimeWindow times)
    {
        var rules = await world.Get<EntryRulesLookup>().GetCurrentAsync(FairWorld.Slug);
        return SessionTexts.FormatName(Language.English, times, rules.Event);
    }

    private async Task ReadFormerTimesAsync(Email email, Person? person)
    {
        var replaced = email.Text.Split("This replaces the session of ") is [_, var rest] ? rest : null;
        foreach (var session in Views.Sessions)
        {
            var start = FairWorld.FormatLocal(session.Times.From, "d MMMM yyyy, HH:mm");
            var name = await FormatAsync(session.Times);
            if (
                !email.Text.Contains(start, StringComparison.Ordinal)
                || replaced?.StartsWith(name, StringComparison.Ordinal) is true
            )
            {
                continue;
            }

            var known = _toldTimes.GetValueOrDefault((person, session.Id));
            var isInStep =
                replaced is null
                || known == name
                || (
                    known is null
                        ? MayKnow(person, session, replaced)
                        : replaced.StartsWith(known, StringComparison.Ordinal)
                );
            var hasTicket = Views.LiveTickets.Any(ticket => ticket.Owner == person && ticket.SessionId == session.Id);
            if (hasTicket || Views.SignUps.Exists(signUp => signUp.Owner == person && signUp.SessionId == session.Id))
            {
                world.CheckSeparately(() =>
                    Invariant.Holds(
                        "messages: a move names the times that its recipient knew",
                        isInStep,
                        $"Knew {known}. {email}"
                    )
                );
                _toldTimes[(person, session.Id)] = name;
            }
        }
    }

    /// <summary>Staff who never email a ticket have told its holder in another way. Others rely on the emails.</summary>
    private bool MayKnow(Person? person, SessionView session, string times)
    {
        var emailed = Views
            .LiveTickets.Where(ticket => ticket.Owner == person && ticket.SessionId == session.Id)
            .Select(ticket => _emailedTimes.GetValueOrDefault((person, ticket.Chain)))
            .ToList();
        return Views.ListSignUps(person, "waiting", "offered").Any(signUp => signUp.SessionId == session.Id)
            || Views.LiveTickets.Any(ticket => ticket.Owner == person && ticket.Page.Text("sessions") is "every")
            || emailed.Exists(names => names?.Any(name => times.StartsWith(name, StringComparison.Ordinal)) ?? true);
    }

    /// <summary>Checks an email that asks for a confirmation, offers a place or announces the waiting list.</summary>
    private void CheckSignUpNotice(Email email, Person? person, params string[] states)
    {
        var named = Views.Sessions.FindAll(session =>
            email.Text.Contains(
                FairWorld.FormatLocal(session.Times.From, "d MMMM yyyy, HH:mm"),
                StringComparison.Ordinal
            )
        );
        Invariant.Holds(
            "messages: no sign-up notice is sent for what has ended",
            named.Count == 0 || named.Exists(session => email.At < session.Times.Until),
            $"{email}"
        );

        var own = Views
            .ListSignUps(person, states)
            .Where(signUp => Mentions(email, Views.FindSession(signUp.SessionId)!.Times.From))
            .ToList();
        if (states is ["offered"])
        {
            own.RemoveAll(offer => !Mentions(email, offer.Line.Time("expiresAt")!.Value));
            _sentOffers.UnionWith(own.Select(IdentifyOffer));
        }

        Invariant.Holds(
            $"messages: a sign-up notice is true when it is sent{(_wasMailDown ? " after an outage" : "")}",
            own.Count > 0,
            $"{email}"
        );
    }

    private void ReadNotice(Email email, Person? person)
    {
        if (email.Subject.StartsWith(Offer, StringComparison.Ordinal))
        {
            CheckSignUpNotice(email, person, "offered");
        }
        else if (email.Subject.StartsWith(Waiting, StringComparison.Ordinal))
        {
            CheckSignUpNotice(email, person, "waiting", "offered");
        }
        else if (email.Subject.StartsWith(Confirmation, StringComparison.Ordinal))
        {
            CheckSignUpNotice(email, person, "held", "unconfirmed");
        }
        else if (email.Text.Contains("been called off", StringComparison.Ordinal))
        {
            var calledOff = Views.Sessions.FindAll(session => session.IsCalledOff);
            Invariant.Holds("messages: a call-off is true when it is sent", calledOff.Count > 0, $"{email}");
            _toldCallOffs.UnionWith(calledOff.Select(session => (person, session.Id)));
        }
    }

    private async Task ReadTicketAsync(Email email, string link)
    {
        var id = TicketLink.Match(link).Groups["id"].Value;
        var ticket = Views.FindTicket(id);
        var session = Views.FindSession(ticket?.SessionId ?? "");
        world.CheckSeparately(() =>
        {
            Invariant.Holds(
                "messages: a ticket is valid when it is sent",
                ticket is { IsUsable: true },
                $"{ticket}\n{email}"
            );
            Invariant.Holds(
                "messages: a ticket goes to its holder",
                ticket.Recipient == email.To,
                $"{ticket}\n{email}"
            );
            Invariant.Holds(
                "messages: a ticket is sent with its current times",
                session is null || Mentions(email, session.Times.From),
                $"{session}\n{email}"
            );
            var isReminder = email.Text.Contains(Reminder, StringComparison.Ordinal);
            Invariant.Holds(
                "messages: a reminder comes before the start",
                !isReminder || session is null || world.Now < session.Times.From,
                $"{email}"
            );
        });
        TicketLinks[id] = link;
        if (ticket is not null && !email.Text.Contains(Reminder, StringComparison.Ordinal))
        {
            _emailedTimes.TryAdd((ticket.Owner, ticket.Chain), []);
            _emailedTimes[(ticket.Owner, ticket.Chain)]
                .Add(session is null ? "any date" : await FormatAsync(session.Times));
        }

        // A person adds a ticket to the calendar once, and then relies on the emails.
        if (
            ticket is { IsUsable: true }
            && session is not null
            && !_calendar.Exists(saved => saved.Chain == ticket.Chain && saved.Owner == ticket.Owner)
        )
        {
            var file = await world.NewVisitor().GetAsync(link.Replace("?", "/event.ics?", StringComparison.Ordinal));
            var entry = CalendarEntry.Parse(file.Required().Text).Single();
            Invariant.Agree(
                "views: a calendar entry has its session's times",
                $"{ticket}",
                ("the entry", (entry.Start, entry.End)),
                ("the session", (session.Times.From, session.Times.Until))
            );
            _calendar.Add(new(id, ticket.Chain, ticket.Owner, session.Id, entry));
        }
    }

    private async Task CheckTicketPageAsync(TicketView? ticket, string id, string link)
    {
        var session = Views.FindSession(ticket?.SessionId ?? "");
        var current = Views.LiveTickets.FirstOrDefault(other => other.Chain == ticket?.Chain);
        var takesPlace = current is not null && Views.FindSession(current.SessionId) is { IsCalledOff: false };
        var state = $"{ticket?.Page.ToJsonString()} {session?.Times} {session?.IsCalledOff} {takesPlace}";
        if (_checkedPages.GetValueOrDefault(id) == state)
        {
            return;
        }

        _checkedPages[id] = state;
        var page = await world.NewVisitor().GetAsync(link);
        var text = page.Html.Body!.TextContent;
        var showsCode = page.Html.GetElementById("qr-code") is not null;
        Invariant.Agree(
            "views: a ticket's link shows its code while it is valid",
            $"{ticket}: {text}",
            ("the page", showsCode),
            ("staff", ticket is { IsUsable: true } && session is not { IsCalledOff: true })
        );
        Invariant.Holds(
            "views: no link of a ticket that can still be used says that it is called off",
            !takesPlace || !text.Contains("called off", StringComparison.Ordinal),
            $"{current}: {text}"
        );
        var hasTimes =
            session is null
            || text.Contains(FairWorld.FormatLocal(session.Times.From, "HH:mm"), StringComparison.Ordinal);

        // A name that was typed at the door is not shown, because anyone could have it sent to any address.
        var hasName =
            ticket?.Line["walkInReaderName"] is not null || text.Contains(ticket?.Name ?? "", StringComparison.Ordinal);
        Invariant.Holds(
            "views: a ticket's link shows its name and times",
            !showsCode || (hasTimes && hasName),
            $"{ticket}: {text}"
        );
    }

    private void CheckReminders()
    {
        foreach (
            var ticket in world.Before.Tickets.Where(ticket =>
                ticket.IsUsable && ticket.Recipient.Length > 0 && Views.IsPublished
            )
        )
        {
            var session = Views.FindSession(ticket.SessionId);
            var due = session?.Times.From.AddDays(-1);
            if (world.StepBeganAt < due && due + ReminderDelay <= world.Now)
            {
                var count = Emails.Count(email =>
                    email.At >= world.StepBeganAt
                    && email.Text.Contains(Reminder, StringComparison.Ordinal)
                    && email.Text.Contains(ticket.Id, StringComparison.Ordinal)
                );
                world.CheckSeparately(() =>
                    Invariant.Holds(
                        "messages: a holder gets one reminder the day before",
                        count == 1,
                        $"{count} for {ticket}"
                    )
                );
            }
        }
    }

    private void CheckCallOffs()
    {
        foreach (
            var session in Views.Sessions.Where(session =>
                session.IsCalledOff && world.Before.FindSession(session.Id) is { IsCalledOff: false }
            )
        )
        {
            var holders = world
                .Before.LiveTickets.Where(ticket =>
                    ticket.SessionId == session.Id && ticket is { IsUsable: true, Recipient.Length: > 0 }
                )
                .Select(ticket => ticket.Owner);
            var waiting = world
                .Before.SignUps.Where(signUp => signUp.SessionId == session.Id && signUp.IsQueued)
                .Select(signUp => signUp.Owner);
            var untold = holders
                .Concat(waiting)
                .Where(person => person is not null && !_toldCallOffs.Contains((person, session.Id)))
                .ToList();
            Invariant.Holds(
                "messages: holders and the waiting list are told of a call-off",
                untold.Count == 0,
                string.Join(", ", untold)
            );
        }
    }

    /// <summary>Returns the version of an entry that its calendar shows (RFC 5546, section 2.1.5).</summary>
    private CalendarEntry GetShown(SavedEntry saved) =>
        Emails
            .Where(email => People.FindByEmail(email.To) == saved.Owner)
            .SelectMany(email => email.CalendarEntries)
            .Where(entry => entry.Uid == saved.Entry.Uid)
            .Prepend(saved.Entry)
            .OrderBy(entry => entry.Sequence)
            .Last();

    private void CheckCalendar(SavedEntry saved)
    {
        var shown = GetShown(saved);
        var before = world.Before.LiveTickets.FirstOrDefault(ticket =>
            ticket.Chain == saved.Chain && ticket.Owner == saved.Owner
        );
        var ticket = Views.LiveTickets.FirstOrDefault(ticket =>
            ticket.Chain == saved.Chain && ticket.Owner == saved.Owner
        );
        if (
            before is not { IsUsable: true, Recipient.Length: > 0 }
            || before.SessionId != saved.SessionId
            || Views.FindSession(saved.SessionId) is not { } session
        )
        {
            return;
        }

        Invariant.Holds(
            $"messages: a call-off cancels the calendar entry{(before.Id == saved.Certificate ? "" : " of a replaced ticket")}",
            !session.IsCalledOff || ticket is not null || shown.IsCancelled,
            $"{shown}"
        );
        Invariant.Holds(
            "messages: the calendar entry of a valid ticket is not cancelled",
            ticket is null || !shown.IsCancelled,
            $"{shown}"
        );
        var hasMoved = saved.SessionId.Length > 0 && world.Before.FindSession(session.Id)!.Times != session.Times;
        var isOver = session.Times.Until <= world.Now;
        Invariant.Holds(
            "messages: a move updates the calendar entry",
            !hasMoved || isOver || (shown.Start, shown.End) == (session.Times.From, session.Times.Until),
            $"{shown}"
        );
    }

    /// <summary>An entry that a person has added to a calendar.</summary>
    private sealed record SavedEntry(
        string Certificate,
        int Chain,
        Person? Owner,
        string SessionId,
        CalendarEntry Entry
    );
}
