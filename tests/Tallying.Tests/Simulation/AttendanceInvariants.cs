using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>Checks the register against what each person did, and the figures and certificates against it.</summary>
internal sealed class AttendanceInvariants(FairWorld world)
{
    private const string Figures = "attendance: register and figures agree";

    private readonly Dictionary<string, Guid> _holderIds = [];
    private HashSet<RegisterTick> _backedUp = [];
    private string _formerDays = "";

    /// <summary>The ticks that staff have made and not taken back.</summary>
    public HashSet<RegisterTick> Ticks { get; } = [];

    public RegisterTick? FindTick(TicketView ticket) =>
        Ticks
            .Where(tick => tick.HolderId == _holderIds.GetValueOrDefault(ticket.Id))
            .MaxBy(tick => (tick.Day, world.SessionIds.IndexOf($"{tick.SessionId}")));

    public async Task<IReadOnlyList<RegisterTick>> ListTicksAsync() =>
        await world.Get<RegisterTickStore>().ListAsync(FairWorld.Slug, Register.AllDays, World.Cancellation);

    public async Task<RegisterPerson> FindPersonAsync(TicketView ticket) =>
        (
            await world
                .Get<RegisterReader>()
                .FindPersonAsync(FairWorld.Slug, await GetRulesAsync(), Guid.Parse(ticket.Id), World.Cancellation)
        )!;

    public void OnBackedUp() => _backedUp = [.. Ticks];

    /// <remarks>A restore loses the later ticks, and does not bring back those that were taken back.</remarks>
    public void OnRestored() => Ticks.IntersectWith(_backedUp);

    public async Task CheckAsync(Step? step, Dictionary<string, string> facts)
    {
        // This request also brings the index up to date.
        var visits = (await world.Staff.GetJsonAsync($"{FairWorld.Event}/visits"))["total"]!;
        var rules = await GetRulesAsync();
        var register = await world
            .Get<RegisterReader>()
            .ReadAsync(FairWorld.Slug, rules, Register.AllDays, World.Cancellation);
        var visitors = register.People.Where(person => person.Marks.Any()).ToList();
        Invariant.Agree(
            Figures,
            "check-ins",
            ("the register", visitors.SelectMany(person => person.Marks).Sum(mark => mark.Entries)),
            ("the report", visits.Number("entries"))
        );

        // The visitors of a day that is over are stored, so they no longer follow a change of name.
        if (DateOnly.Parse(visits.Text("to"), CultureInfo.InvariantCulture) >= register.Rules.GetDay(world.Now))
        {
            Invariant.Agree(
                Figures,
                "visitors",
                ("the register", visitors.Count),
                ("the report", visits.Number("visitors"))
            );
        }

        CheckPeople(register);

        var entries = world.Doors.Passages.FindAll(passage => !passage.IsExit);
        var days = "";
        if (visitors.Count + entries.Count + Ticks.Count > 0)
        {
            await ReadHolderIdsAsync();
            days = CheckHolders(register, entries);
            await CheckSessionsAsync(register);
            await CheckCertificatesAsync(register);
            await CheckStaysAsync(entries);
            await CheckSessionListsAsync(entries);
        }

        // An entry in the morning counts for the evening before only while a session spans that night.
        if (step is Move && world.Setup.Timetable is not (Timetable.Overnight or Timetable.NightOfClockChange))
        {
            Invariant.Agree(
                "attendance: moving a session moves none",
                "the days",
                ("before", _formerDays),
                ("after", days)
            );
        }

        _formerDays = days;
        facts["days attended"] = days;
    }

    private static void CheckPeople(Register register)
    {
        foreach (var person in register.People)
        {
            Invariant.Holds(
                "attendance: two tickets for one session are two people",
                person.Tickets.DistinctBy(ticket => ticket.SessionId).Count() == ListDistinct(person.Tickets).Count(),
                person.Main.Name
            );
            Invariant.Holds(
                "attendance: a row has one name and one address",
                person.Tickets.All(ticket =>
                    (ticket.Name, ticket.Recipient) == (person.Main.Name, person.Main.Recipient)
                ),
                person.Main.Name
            );
        }

        foreach (
            var rows in register
                .People.Where(person => person.Main.Identity is not null)
                .GroupBy(person => (person.Main.Name, person.Main.Recipient))
        )
        {
            var mostInOneSession = ListDistinct(rows.SelectMany(row => row.Tickets))
                .CountBy(ticket => $"{ticket.SessionId}")
                .Max(pair => pair.Value);
            Invariant.Holds("attendance: a person has one row", rows.Count() == mostInOneSession, $"{rows.Key}");
        }
    }

    /// <summary>A ticket that was transferred back to a person has them twice as its holder.</summary>
    private static IEnumerable<RegisterTicket> ListDistinct(IEnumerable<RegisterTicket> tickets) =>
        tickets.DistinctBy(ticket => ticket.TicketId ?? ticket.HolderId);

    /// <summary>Namesakes are paired within a period, which shows if one used another date's ticket.</summary>
    private static bool DependsOnPairing(Register register, AttendanceDate date) =>
        register
            .People.Where(person => person.Main.Identity is not null)
            .GroupBy(person => person.Main.Identity)
            .Where(rows => rows.Count() > 1)
            .SelectMany(rows => rows.SelectMany(row => row.Tickets))
            .Any(ticket => ticket.SessionId != date.Session!.Id && ticket.Marks.Any(mark => mark.Date == date));

    private static bool IsDateOf(AttendanceDate date, DateTimeOffset entry)
    {
        var day = DateOnly.FromDateTime(World.Zone.ToLocalTime(entry));
        var dayOfTheEvening = DateOnly.FromDateTime(World.Zone.ToLocalTime(entry).AddHours(-4));
        return date.Day == day
            || date.Day == dayOfTheEvening
            || (entry >= date.Session?.Start.AddHours(-3) && entry <= date.Session.End.AddHours(3));
    }

    private async Task<EntryRules> GetRulesAsync() =>
        await world.Get<EntryRulesLookup>().GetCurrentAsync(FairWorld.Slug);

    private async Task ReadHolderIdsAsync()
    {
        // After a restore, the same UUID can be issued to another holder.
        _holderIds.Clear();
        foreach (var ticket in world.Views.Tickets)
        {
            _holderIds[ticket.Id] = (await world.Get<CertificateStore>().FindAsync(Guid.Parse(ticket.Id)))
                .Content!
                .HolderId;
        }
    }

    /// <returns>The days that each holder attended.</returns>
    private string CheckHolders(Register register, List<Passage> entries)
    {
        var rows = register.People.SelectMany(person => person.Tickets).ToDictionary(ticket => ticket.HolderId);
        var lines = new List<string>();
        foreach (var ticket in world.Views.Tickets.DistinctBy(ticket => _holderIds[ticket.Id]))
        {
            var holderId = _holderIds[ticket.Id];
            var marks = rows.GetValueOrDefault(holderId)?.Marks ?? [];
            var own = entries.FindAll(entry => _holderIds.GetValueOrDefault(entry.Certificate) == holderId);
            var ticked = Ticks.Where(tick => tick.HolderId == holderId).Select(tick => tick.Day).ToList();
            var evidence = $"{ticket} has {string.Join(", ", marks)}";
            Invariant.Agree(
                "attendance: an entry counts once, for the holder who made it",
                evidence,
                ("the doors", own.Count),
                ("the register", marks.Sum(mark => mark.Entries))
            );
            Invariant.Holds(
                "attendance: an entry counts for the date on which it happened",
                own.TrueForAll(entry => marks.Any(mark => mark.Entries > 0 && IsDateOf(mark.Date, entry.At))),
                evidence
            );
            Invariant.Holds(
                "attendance: a holder has exactly the ticks that staff gave them",
                ticked.TrueForAll(day => marks.Any(mark => mark.Date.Day == day))
                    && marks.All(mark => mark.Entries > 0 || ticked.Contains(mark.Date.Day)),
                evidence
            );
            lines.AddRange(marks.Select(mark => $"ticket {ticket.Chain} on {mark.Date.Day:O}"));
        }

        return string.Join(", ", lines.Distinct().Order(StringComparer.Ordinal));
    }

    private async Task CheckStaysAsync(List<Passage> entries)
    {
        const int nameColumn = 0;
        const int checkInColumn = 5;
        var export = (await world.Staff.GetAsync($"{FairWorld.Event}/stays.csv")).Required();
        var exported = Workbooks
            .ReadRows(export.Body)
            .Skip(1)
            .Where(row => row[checkInColumn].Length > 0)
            .Select(row => row[nameColumn]);
        var seen = entries
            .Where(entry => _holderIds.ContainsKey(entry.Certificate))
            .Select(entry => world.Views.Tickets.Last(ticket => _holderIds[ticket.Id] == _holderIds[entry.Certificate]))
            .Select(ticket => ticket.Name);
        Invariant.Agree(
            "attendance: the export names the holder who made each stay",
            "the names",
            ("the doors", string.Join(", ", seen.Order(StringComparer.Ordinal))),
            ("the export", string.Join(", ", exported.Order(StringComparer.Ordinal)))
        );
    }

    private async Task CheckSessionListsAsync(List<Passage> entries)
    {
        var entered = world.Views.LiveTickets.Where(ticket => entries.Exists(entry => entry.Chain == ticket.Chain));
        foreach (var tickets in entered.Where(ticket => ticket.SessionId != "").GroupBy(ticket => ticket.SessionId))
        {
            var came = await world.Staff.ListAsync(
                $"{FairWorld.Event}/certificates?sessionId={tickets.Key}&status=came"
            );
            foreach (var ticket in tickets)
            {
                var own = entries.FindAll(entry => entry.Chain == ticket.Chain);
                var doorsOpen = World.Zone.ToLocalTime(ticket.Page.Time("validityStart")!.Value);
                var midnight = World.Zone.ToInstant(doorsOpen.Date);
                var attendees = await world
                    .Get<AttendanceStore>()
                    .FindAsync(FairWorld.Slug, [Guid.Parse(ticket.Id)], World.Cancellation);
                var hasMoved = attendees[0]
                    .Rows.Any(row => row.Scan.SessionId is { } id && $"{id}" != ticket.SessionId);
                Invariant.Holds(
                    "attendance: a session's list counts its own entries, and none of an earlier day",
                    came.Exists(line => line.Text("id") == ticket.Id)
                        ? own.Exists(entry => entry.At >= midnight)
                        : hasMoved || !own.Exists(entry => ticket.Covers(entry.At)),
                    $"{ticket} entered at {string.Join(", ", own.Select(entry => entry.At))}"
                );
            }
        }
    }

    private async Task CheckSessionsAsync(Register register)
    {
        var sessions = await world
            .Get<SessionAttendanceService>()
            .ListAsync(world.Clerk, FairWorld.Slug, day: null, new(), World.Cancellation);
        foreach (var figures in sessions.Items)
        {
            var date = register.Rules.FindSession(figures.Session.Id)!;
            if (DependsOnPairing(register, date))
            {
                continue;
            }

            Invariant.Agree<(long, long)>(
                Figures,
                $"expected and arrived on {date}",
                ("the register", (register.CountExpected(date), register.CountArrived(date))),
                ("the report", (figures.Expected, figures.Came))
            );
            await CheckWhoIsAwaitedAsync(register, date);
        }
    }

    /// <summary>The organiser looks for the same members without a session in the register and in the list.</summary>
    private async Task CheckWhoIsAwaitedAsync(Register register, AttendanceDate date)
    {
        var members = register
            .People.Where(person => person.Tickets is [{ SessionId: null, IsValid: true, HasFormerHolder: false }])
            .Where(person => register.GetStatus(person, date) is not RegisterStatus.Ticked)
            .ToList();
        if (members.Count == 0)
        {
            return;
        }

        var listed = await world.Staff.ListAsync(
            $"{FairWorld.Event}/certificates?sessionId={date.Session!.Id}&status=expected"
        );
        foreach (var member in members)
        {
            Invariant.Agree(
                "attendance: every view expects the same people at a session",
                $"{member.Main.Name} is awaited on {date}",
                ("the register", register.GetStatus(member, date) is RegisterStatus.NotArrived),
                ("the list", listed.Exists(line => line.Text("id") == $"{member.Main.Certificate}"))
            );
        }
    }

    private async Task CheckCertificatesAsync(Register register)
    {
        foreach (var person in register.People)
        {
            var finished = AttendanceDate
                .Sort(person.GetCountedDates(register.Rules.EntryRules.Event))
                .Where(date => !(date.Session?.End > world.Now))
                .ToList();
            foreach (var ticket in person.Tickets.Where(ticket => !ticket.IsErased))
            {
                var offer = await world
                    .Get<AttestationReader>()
                    .FindAsync(FairWorld.Slug, ticket.Certificate, register.Rules.EntryRules, World.Cancellation);
                var hasEnded = register.Rules.FindSession(ticket.SessionId)?.Session!.End <= world.Now;
                var isDue = hasEnded && ticket is { IsValid: true, Identity: not null };
                if (offer.Attestation is not null || isDue)
                {
                    Invariant.Agree(
                        "attendance: a certificate states its person's dates in the register",
                        ticket.Name,
                        ("the register", string.Join(", ", finished)),
                        ("the certificate", string.Join(", ", offer.Attestation?.Dates ?? []))
                    );
                }
            }
        }
    }
}
