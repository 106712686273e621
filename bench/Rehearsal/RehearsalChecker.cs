namespace Actors.Bench.Rehearsal;

/// <summary>Compares the answers that visitors saw with the scan log, the entry rules and the final reports.</summary>
/// <remarks>
/// The first check shows that the log holds exactly what the doors said. The other checks can therefore start from the
/// log, which adds the order in which scans arrived. They use the second implementation of the rules in
/// <see cref="TestRules"/>.
/// </remarks>
internal sealed class RehearsalChecker
{
    private readonly Festival _festival;
    private readonly IReadOnlyList<Door> _doors;
    private readonly Dictionary<Guid, SimulatedScan> _scans;
    private readonly AdmissionChecker _admissions;

    /// <summary>The logged scans that ended with an answer on the screen.</summary>
    private readonly List<LoggedEvent> _answered;

    public RehearsalChecker(Festival festival, IReadOnlyList<Door> doors, IReadOnlyList<LoggedEvent> log)
    {
        _festival = festival;
        _doors = doors;
        var types = festival.Attendees.ToDictionary(attendee => attendee.Id, attendee => attendee.Type);
        var rows = log.Where(row => row.Type != "reorder").ToList();
        _scans = rows.ToDictionary(row => row.Id, row => ToScan(row, types[row.CertificateId]));
        _admissions = new AdmissionChecker(
            festival.Rules,
            _scans,
            rows.Select(row => new StoredScan(row.CertificateId, row.Id, row.GetOutcome(), row.Answer, row.Time))
        );
        var undone = rows.Where(row => row.Type == SimulatedScan.UndoType)
            .Select(row => row.RelatedEventId)
            .ToHashSet();
        _answered = rows.FindAll(row => row.Answer is not (null or "unconfirmed") && !undone.Contains(row.Id));
    }

    public int CountOfflineScans(Door door) =>
        _answered.Count(row => row.ReaderId == ReaderRules.GetPublicId(door.Reader) && row.Offline);

    public IEnumerable<string> CheckAnswers() =>
        _doors
            .SelectMany(CompareWithLog)
            .Concat(_answered.Where(row => row.Offline).SelectMany(CheckOfflineAnswer))
            .Concat(_admissions.CheckAnswers().Select(violation => violation.Details));

    /// <summary>Checks the statistics, the conflicts, the attendance by zone and day, and the export.</summary>
    public async Task<List<string>> CheckReportsAsync(RetryingClient admin, CampaignResults results)
    {
        var conflicts = await results.ReadConflictsAsync(CancellationToken.None);
        var totals = await results.ReadZoneTotalsAsync(CancellationToken.None);
        var problems = _admissions
            .CheckCounts(totals, TimeProvider.System.GetUtcNow())
            .Concat(_admissions.CheckConflicts(conflicts))
            .Select(violation => violation.Details)
            .ToList();
        var attendance = await admin.GetAsync($"{Festival.Path}/attendance");
        problems.AddRange(CheckAttendance(attendance.Deserialize<Attendance>(JsonSerializerOptions.Web)!));
        problems.AddRange(CheckExport(await admin.GetTextAsync($"{Festival.Path}/attendance.csv?status=came")));
        return problems;
    }

    /// <param name="report">The check-ins and check-outs that the console shows, by zone.</param>
    public IEnumerable<string> CheckConsole(Dictionary<string, (long Entries, long Exits)> report) =>
        from zone in _doors.GroupBy(door => door.Zone, door => door.ShownAnswers)
        let answers = zone.SelectMany(shown => shown).ToList()
        let seen = (
            answers.LongCount(shown => shown.Answer == Answers.Admitted),
            answers.LongCount(shown => shown.Answer == Answers.Left)
        )
        where report[zone.Key] != seen
        select $"The console reports {report[zone.Key]} for zone {zone.Key}, but the doors showed {seen}.";

    private static SimulatedScan ToScan(LoggedEvent row, string? ticketType) =>
        new(row.CertificateId, row.Id, row.ReaderId, row.ReaderTime, IsOnline: !row.Offline)
        {
            Type = row.Type == "refused" ? SimulatedScan.EntryType : row.Type,
            Zone = row.Zone,
            TicketType = ticketType,
            Answer = row.Offline || row.Answer is null or "unconfirmed" ? row.Answer : Answers.Ask,
            Related = row.Type == SimulatedScan.UndoType ? row.RelatedEventId : null,
        };

    private IEnumerable<string> CompareWithLog(Door door)
    {
        var shown = door.ShownAnswers.ToLookup(answer => answer.Ticket);
        var logged = _answered
            .Where(row => row.ReaderId == ReaderRules.GetPublicId(door.Reader))
            .OrderBy(row => row.ReaderTime)
            .ToLookup(row => row.CertificateId, row => row.Answer);
        return from ticket in shown.Select(scans => scans.Key).Union(logged.Select(scans => scans.Key))
            where
                shown[ticket].Count() != logged[ticket].Count()
                || !shown[ticket].Zip(logged[ticket]).All(pair => pair.First.Matches(pair.Second))
            select $"{door.Name} showed [{string.Join(", ", shown[ticket].Select(answer => answer.Answer))}] "
                + $"for ticket {ticket}, but the log has [{string.Join(", ", logged[ticket])}].";
    }

    /// <summary>An offline door can miss the entries at other doors, but must apply the ticket's type and day.</summary>
    private IEnumerable<string> CheckOfflineAnswer(LoggedEvent row)
    {
        var scan = new CheckedScan(_scans[row.Id], row.Answer, row.Time);
        var expected = _festival.Rules.GetAnswer(scan, earlier: []);
        var wasInBefore = ListEntries()
            .Any(entry => entry.CertificateId == row.CertificateId && entry.Zone == row.Zone && entry.Time < row.Time);
        if (row.Answer != expected && !(row.Answer == Answers.Duplicate && expected == Answers.Admitted && wasInBefore))
        {
            yield return $"{scan} was answered {row.Answer} offline, but the rules require {expected}.";
        }
    }

    private IEnumerable<string> CheckAttendance(Attendance report)
    {
        var expected = (People: (long)_festival.Attendees.Count, Came: (long)ListAdmittedTickets().Count);
        if ((report.People, report.Came) != expected)
        {
            yield return $"The attendance is {(report.People, report.Came)}, but should be {expected}.";
        }

        foreach (var entries in ListEntries().GroupBy(row => (row.Zone, Day: _festival.GetDay(row.Time))))
        {
            var reported = report.Breakdown.Where(line => (line.Zone, line.Day) == entries.Key).Sum(line => line.Came);
            var admitted = entries.DistinctBy(row => row.CertificateId).Count();
            if (reported != admitted)
            {
                yield return $"The attendance for {entries.Key} is {reported}, but the doors admitted {admitted}.";
            }
        }
    }

    private IEnumerable<string> CheckExport(string csv)
    {
        var differences = csv.Split('"').Where(cell => Guid.TryParse(cell, out _)).Select(Guid.Parse).ToHashSet();
        differences.SymmetricExceptWith(ListAdmittedTickets());
        return differences.Select(ticket => $"The export and the doors disagree on whether ticket {ticket} came.");
    }

    private IEnumerable<LoggedEvent> ListEntries() => _answered.Where(row => row.Answer == Answers.Admitted);

    private HashSet<Guid> ListAdmittedTickets() => [.. ListEntries().Select(row => row.CertificateId)];
}
