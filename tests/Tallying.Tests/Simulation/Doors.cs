using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>An entry or an exit that a volunteer or a member of staff saw.</summary>
/// <param name="Chain">See <see cref="TicketView.Chain"/>.</param>
internal sealed record Passage(Guid Event, string Certificate, int Chain, DateTimeOffset At, bool IsExit)
{
    public bool WasOffline { get; init; }

    /// <summary>The end of the ticket's validity at that time.</summary>
    public DateTimeOffset? ValidUntil { get; init; }

    /// <summary>Whether the ticket was for a session more than a day later.</summary>
    public bool IsDaysEarly { get; init; }

    /// <summary>For a ticket without a session after 04:00 in a night's session, that session's end.</summary>
    public DateTimeOffset? NightEnd { get; init; }

    public bool IsCleared { get; init; }

    /// <summary>The days for which it could count when it was made.</summary>
    public ImmutableArray<DateOnly> Days { get; init; } = [];
}

/// <summary>The two scanners and what they saw, with the invariants of presence.</summary>
internal sealed class Doors(FairWorld world)
{
    private const string Figures = "views: list, roll and figures count the same people";

    private List<Passage> _backedUp = [];
    private string _offlineReceipt = "";

    /// <summary>The credential of the supervisor's scanner, which is always online.</summary>
    public string Online { get; private set; } = "";

    /// <summary>The credential of the scanner that uploads late.</summary>
    public string Offline { get; private set; } = "";

    /// <summary>The passages that the product knows of, without those that were undone.</summary>
    public List<Passage> Passages { get; private set; } = [];

    /// <summary>The passages that the offline scanner has yet to upload.</summary>
    public List<Passage> Backlog { get; } = [];

    /// <summary>Whether a late upload has reported the entry of a ticket that was revoked meanwhile.</summary>
    public bool HasUploadedRevoked { get; set; }

    /// <summary>When stays would have ended before their session was changed.</summary>
    public List<DateTimeOffset> FormerEnds { get; } = [];

    public async Task OpenAsync()
    {
        Online = await CreateAsync(
            new
            {
                name = "Front",
                direction = "both",
                supervisor = true,
                walkIns = true,
            }
        );
        Offline = await CreateAsync(new { name = "Back", direction = "both" });
        _offlineReceipt = await SyncAsNewDeviceAsync();

        async Task<string> CreateAsync(object reader) =>
            (await world.Staff.PostAsync($"{FairWorld.Event}/readers", reader)).Required().Json.Text("url").Split('/')[
                ^1
            ];
    }

    /// <summary>Opens the offline scanner's link on a device that has never had it, and returns its receipt.</summary>
    public async Task<string> SyncAsNewDeviceAsync()
    {
        var reply = await world.Public.PostAsync($"/pointage/?uuid={Offline}", new { protocol = 2, receipt = "" });
        return reply.Required().Json["data"]!.Text("receipt");
    }

    public Passage Create(TicketView ticket, bool isExit) =>
        new(Guid.NewGuid(), ticket.Id, ticket.Chain, world.Now, isExit)
        {
            ValidUntil = ticket.ValidUntil,
            Days = [.. ListDays(ticket.SessionId, world.Now)],
            NightEnd = ticket.SessionId.Length == 0 ? FindNightEnd() : null,
            IsDaysEarly = ticket.SessionId.Length > 0 && ticket.Page.Time("validityStart") > world.Now.AddHours(25),
        };

    /// <summary>Allows the current step to change the totals of the days for which an entry can count.</summary>
    public void MayChangeTotalsOf(Passage passage)
    {
        var sessionId = world.Views.FindTicket(passage.Certificate)?.SessionId ?? "";
        world.Past.MayCorrect(passage.Days.Concat(ListDays(sessionId, passage.At)).Where(_ => !passage.IsExit));
    }

    public Passage? FindLast(TicketView ticket) =>
        Passages.Where(passage => passage.Chain == ticket.Chain).MaxBy(passage => passage.At);

    /// <summary>Sends scans, and returns the answer to the last.</summary>
    /// <param name="answer">What the door said, or <c>ask</c>.</param>
    /// <param name="waived">The refusal that a supervisor waives.</param>
    public async Task<string> SendAsync(
        string reader,
        IReadOnlyList<Passage> passages,
        string answer,
        string? waived = null
    )
    {
        var events = passages.Select(passage => new
        {
            certificate = passage.Certificate,
            @event = passage.Event,
            timestamp = passage.At.ToUnixTimeSeconds(),
            type = passage.IsExit ? "exit" : "seen",
            answer = passage.IsExit && answer is "admitted" ? "left" : answer,
            offline = reader == Offline,
            @override = waived is null ? null : new[] { waived },
        });
        var reply = await world.Public.PostAsync(
            $"/pointage/?uuid={reader}",
            new
            {
                protocol = 2,
                now = world.Now.ToUnixTimeSeconds(),
                events,
                receipt = reader == Offline ? _offlineReceipt : null,
            }
        );
        var data = reply.Required().Json["data"]!;
        if (reader == Offline)
        {
            _offlineReceipt = (string?)data["receipt"] ?? _offlineReceipt;
            foreach (var passage in passages)
            {
                var stored = (double?)data["outcomes"]![$"{passage.Event}"]!["timestamp"];
                Invariant.Holds(
                    "check-in: an offline scan keeps its time",
                    stored is null || Math.Abs(stored.Value - passage.At.ToUnixTimeSeconds()) < 2,
                    $"{passage} was stored at {stored}."
                );
            }
        }

        return data["outcomes"]![$"{passages[^1].Event}"]!.Text("answer");
    }

    public void OnBackedUp() => _backedUp = [.. Passages];

    /// <remarks>These scanners do not send their scans again, so a restore loses those after the backup.</remarks>
    public void OnRestored()
    {
        Passages = [.. _backedUp];
        Backlog.Clear();
    }

    public async Task CheckAsync(Dictionary<string, string> facts)
    {
        var tickets = world.Views.Tickets;
        foreach (var chain in tickets.GroupBy(ticket => ticket.Chain))
        {
            var ticket = chain.Last();
            Invariant.Holds(
                "views: a person is inside once",
                chain.Count(code => code.IsInside) <= 1,
                string.Join('\n', chain)
            );
            CheckPresence(ticket, chain.Any(code => code.IsInside));
            facts[$"status of ticket {ticket.Chain}"] = $"{ticket.Line["status"]}, {ticket.Answer}";
        }

        var roll = await world.Staff.ListAsync($"{FairWorld.Event}/zones/main/roll");
        var counters = await world.Staff.GetJsonAsync($"{FairWorld.Event}/statistics");
        var attendance = await world.Staff.GetJsonAsync($"{FairWorld.Event}/attendance");
        Invariant.Agree(
            Figures,
            "present",
            ("the list", tickets.Count(ticket => ticket.IsInside)),
            ("the roll", roll.Count(line => line.Text("status") is "inside")),
            ("the counter", counters.Number("inside"))
        );
        Invariant.Agree(
            Figures,
            "entries",
            ("the doors", Passages.Count(passage => !passage.IsExit)),
            ("the counter", counters.Number("entries"))
        );
        Invariant.Agree(
            Figures,
            "arrived",
            ("the doors", Passages.Where(passage => !passage.IsExit).DistinctBy(passage => passage.Chain).Count()),
            ("the list", tickets.Count(ticket => ticket.Line["firstEntry"] is not null)),
            ("the figures", attendance.Number("came"))
        );
        var unused = tickets.Where(ticket => ticket.IsUsable && ticket.Line["firstEntry"] is null);
        Invariant.Agree(
            Figures,
            "not arrived",
            ("the list", await CountExpectedAsync(unused)),
            ("the figures", attendance.Number("notArrived"))
        );
        CheckMissing(roll);
        foreach (var chain in tickets.GroupBy(ticket => ticket.Chain).Where(_ => !HasUploadedRevoked))
        {
            CheckEndOfStay(chain.Last(), roll);
        }
    }

    public void MarkCleared(TicketView ticket)
    {
        var entry = FindLast(ticket)!;
        Passages[Passages.IndexOf(entry)] = entry with { IsCleared = true };
    }

    private void CheckEndOfStay(TicketView ticket, List<JsonNode> roll)
    {
        var last = FindLast(ticket);
        Invariant.Holds(
            "check-in: exactly those who were seen leaving are checked out",
            (ticket.Presence is "checked-out") == (last is { IsExit: true } && ticket.Line["firstEntry"] is not null),
            $"{ticket} after {last}"
        );
        if (last is not { IsExit: false })
        {
            return;
        }

        var listed = roll.Find(line => line.Text("id") == ticket.Id)?.Text("presence");
        Invariant.Holds(
            "check-in: a person who has not left stays on the roll for a day, unless staff clear it",
            last.IsCleared
                ? ticket.Presence is "no-exit-recorded"
                : listed is "present" or "not-checked-out" || world.Now - last.At >= TimeSpan.FromDays(1),
            $"{ticket} after {last}"
        );
        Invariant.Holds(
            "check-in: the stay of a person who was let in days early is over that night",
            !last.IsDaysEarly
                || !ticket.IsInside
                || world.Now - last.At < TimeSpan.FromHours(25)
                || ticket.ValidUntil != last.ValidUntil,
            $"{ticket} after {last}"
        );
    }

    private void CheckPresence(TicketView ticket, bool isInside)
    {
        if (FindLast(ticket) is not { IsExit: false } entry)
        {
            Invariant.Holds("check-in: only a person who entered is present", !isInside, $"{ticket}");
            return;
        }

        // A ticket without a session may be checked out at the end of the day.
        var isSameStay =
            ticket.SessionId.Length > 0
                ? ticket.Covers(entry.At) && ticket.Covers(world.Now) && !ticket.IsRevoked
                : FairWorld.FormatLocal(entry.At.AddHours(-4), "d")
                    == FairWorld.FormatLocal(world.Now.AddHours(-4), "d")
                    && ticket.Covers(world.Now)
                    && ticket.Covers(entry.At);
        isSameStay |=
            ticket.SessionId.Length == 0
            && world.Setup.HasSessions
            && world.Views.Sessions.Exists(session =>
                !session.IsCalledOff && session.Times.Contains(entry.At) && session.Times.Contains(world.Now)
            );

        // A stay that began with a ticket for one session ends with it, even if the ticket is now for others too.
        isSameStay &= !(world.Setup.HasSessions && ticket.SessionId.Length == 0 && entry.ValidUntil <= world.Now);

        // After the nightly check-out, a stay ends with the night's session.
        var current = world.Views.Sessions.Find(session => !session.IsCalledOff && session.Times.Contains(entry.At));
        var nightEnd = entry.NightEnd is null ? null : new[] { entry.NightEnd, current?.Times.Until }.Max();
        isSameStay &= !(world.Now >= nightEnd);
        var mustHaveLeft = world.Setup.Entrance is Entrance.NightlyCheckOut && world.Now > nightEnd?.AddMinutes(20);
        Invariant.Holds(
            "check-in: a guest who came late at night is not present all the next day",
            !isInside || !mustHaveLeft || entry.WasOffline || ticket.SessionId.Length > 0,
            $"{ticket} entered at {entry.At}."
        );
        var occasion =
            ticket.ValidUntil > entry.ValidUntil && world.Now >= entry.ValidUntil
                ? "when the session is lengthened"
                : "during the session";
        world.CheckSeparately(() =>
        {
            Invariant.Holds(
                $"check-in: a person stays present {occasion}",
                isInside || !isSameStay || entry.IsCleared,
                $"{ticket} entered at {entry.At}."
            );
            Invariant.Holds(
                "check-in: the code of a person who is present admits nobody",
                !isInside || ticket.Answer is not "admitted",
                $"{ticket}"
            );
        });
    }

    private DateTimeOffset? FindNightEnd() =>
        world
            .Views.Sessions.Find(session =>
                !session.IsCalledOff
                && session.Times.Contains(world.Now)
                && FairWorld.FormatLocal(session.Times.From.AddHours(-4), "d")
                    != FairWorld.FormatLocal(world.Now.AddHours(-4), "d")
            )
            ?.Times.Until;

    /// <summary>Leaves out the tickets that no session expects.</summary>
    private async Task<int> CountExpectedAsync(IEnumerable<TicketView> tickets)
    {
        var always = new TimeWindow(DateTimeOffset.UnixEpoch, DateTimeOffset.MaxValue);
        var sessions = await world
            .Get<EventSessionStore>()
            .ListAsync(FairWorld.Slug, always, EventSession.MaxPerCampaign, CancellationToken.None);
        var found = await world
            .Get<AttendanceStore>()
            .FindAsync(FairWorld.Slug, tickets.Select(ticket => Guid.Parse(ticket.Id)), CancellationToken.None);
        return found
            .Select(attendee => Expectation.Of(attendee.Certificate))
            .Count(ticket => sessions.IsEmpty || ticket.SessionId is not null || sessions.Any(ticket.Covers));
    }

    private void CheckMissing(List<JsonNode> roll)
    {
        var running = world.Views.Sessions.FindAll(session =>
            !session.IsCalledOff && session.Times.From <= world.Now && world.Now < session.Times.Until
        );
        foreach (var ticket in world.Views.Tickets.Where(ticket => !ticket.IsInside))
        {
            var isListed = roll.Exists(line => line.Text("id") == ticket.Id);
            var isMissing = isListed && ticket.Presence is not "not-checked-out";
            Invariant.Holds("check-in: a withdrawn ticket is not missing", ticket.IsUsable || !isMissing, $"{ticket}");

            var lastEntry = Passages
                .FindAll(passage => passage.Chain == ticket.Chain && !passage.IsExit)
                .MaxBy(entry => entry.At);
            var isUsedUp =
                world.Setup.Entrance is Entrance.OnlyOnce && ticket.SessionId.Length == 0 && lastEntry is not null;
            Invariant.Holds(
                "check-in: a ticket that was used up days ago is not missing",
                !isMissing || !isUsedUp || HasUploadedRevoked || world.Now - lastEntry!.At < TimeSpan.FromHours(25),
                $"{ticket}"
            );

            var isForAnySession = world.Views.Sessions.Count > 0 && ticket.Page.Text("sessions") is "any";
            Invariant.Holds(
                "check-in: the holder of a ticket for any session is not missing",
                !isMissing || !isForAnySession,
                $"{ticket}"
            );

            var isDue =
                ticket.IsUsable
                && !isUsedUp
                && !isForAnySession
                && running.Exists(session => ticket.SessionId.Length == 0 || session.Id == ticket.SessionId)
                && ticket.Covers(world.Now);
            Invariant.Holds(
                "check-in: a person who is expected now is present or missing",
                isListed || !isDue,
                $"{ticket}"
            );
        }
    }

    /// <summary>An entry counts for the day on which its session began, or else for the zone's day.</summary>
    private IEnumerable<DateOnly> ListDays(string sessionId, DateTimeOffset time) =>
        world
            .Views.Sessions.Where(session =>
                sessionId.Length == 0
                || session.Id == sessionId
                || (session.Times.From <= time && time < session.Times.Until)
            )
            .Select(session => session.Times.From)
            .Append(world.Setup.Entrance is Entrance.NightlyCheckOut ? time.AddHours(-4) : time)
            .Append(time)
            .Select(world.GetDay);
}
