namespace Actors.Bench.Rehearsal;

/// <summary>
/// Uses the Compose stack as a town would, from the installation to the anonymised event, and checks every answer.
/// </summary>
internal sealed class DressRehearsal(ComposeStack stack, RetryingClient admin, Festival festival)
{
    private const int DefaultAttendeeCount = 20_000;
    private const int MaxPrintedLines = 20;
    private const int MaxLineLength = 400;

    private readonly List<string> _problems = [];

    /// <param name="arguments">Optionally, the number of attendees.</param>
    public static async Task RunAsync(string[] arguments)
    {
        var attendeeCount = arguments is [var count]
            ? int.Parse(count, CultureInfo.InvariantCulture)
            : DefaultAttendeeCount;
        await using var stack = new ComposeStack();
        await Timeline.RunAsync("The stack is built and running", stack.InstallAsync);
        using var admin = new RetryingClient(stack.Token);
        var rehearsal = new DressRehearsal(stack, admin, new Festival(admin, attendeeCount));
        await rehearsal.RunAsync();
        PrintLines("errors in the logs", await stack.ReadLoggedErrorsAsync());
        PrintLines("failed checks", rehearsal._problems);
        Environment.ExitCode = rehearsal._problems.Count == 0 ? 0 : 1;
    }

    private static void PrintLines(string title, IReadOnlyCollection<string> lines)
    {
        Console.WriteLine($"{title}: {lines.Count}");
        foreach (var line in lines.Take(MaxPrintedLines))
        {
            Console.WriteLine($"  {line[..Math.Min(line.Length, MaxLineLength)]}");
        }
    }

    private static void PrintDoors(IReadOnlyList<Door> doors, RehearsalChecker checker)
    {
        Console.WriteLine(
            $"{"door", -12} {"zone", -7} {"scans", 6} {"offline", 8} {"p50, s", 7} {"max, s", 7}  answers"
        );
        foreach (var door in doors)
        {
            var waits = door.ShownAnswers.Select(shown => shown.Wait.TotalSeconds).Order().ToList();
            var answers = door.ShownAnswers.CountBy(shown => shown.Answer).OrderByDescending(count => count.Value);
            Console.WriteLine(
                $"{door.Name, -12} {door.Zone, -7} {waits.Count, 6} {checker.CountOfflineScans(door), 8} "
                    + $"{waits[waits.Count / 2], 7:0.00} {waits[^1], 7:0.0}  "
                    + string.Join(", ", answers.Select(count => $"{count.Value} {count.Key}"))
            );
        }
    }

    private async Task RunAsync()
    {
        var invitation = await Organisers.BrandAndInviteAsync(stack.Token);
        await using var coordinator = await ConsoleBrowser.OpenAsync(ComposeStack.Address, invitation, token: null);
        await Organisers.AcceptInvitationAndCreateEventAsync(coordinator);
        Timeline.Note("The installation is branded, and the coordinator has created the event");
        await festival.ScheduleAsync(firstDay: TimeSpan.FromHours(1));
        await Timeline.RunAsync("The attendees are imported", () =>
            Organisers.ImportAsync(coordinator, festival.CreateAttendeeFile())
        );
        await festival.LoadAttendeesAsync();
        await Organisers.WatchAsync(coordinator);

        await using var bbb = await BbbDouble.StartAsync();
        await using var push = await PushServiceDouble.StartAsync();
        using var bbbRelay = stack.Expose(bbb.Address.Port);
        using var pushRelay = stack.Expose(push.Port);
        push.CleartextAddress = stack.HostAddress;
        using var citizens = new Citizens(admin, bbb, push);
        await citizens.SetUpAsync(new UriBuilder(bbb.Address) { Host = $"{stack.HostAddress}" }.Uri);

        await using var days = new EventDays(stack, festival, citizens);
        await days.RunAsync();
        Console.WriteLine(citizens.Summary);
        _problems.AddRange(await citizens.FindProblemsAsync());
        await CheckReportsAndEraseAsync(days.Doors, coordinator);
    }

    private async Task CheckReportsAndEraseAsync(IReadOnlyList<Door> doors, ConsoleBrowser coordinator)
    {
        using var client = new LoadClient([ComposeStack.Address], first: 0, new ScanHistory(), stack.Token);
        var results = new CampaignResults(client, Festival.Slug);
        var log = await results.ReadEventsAsync(CancellationToken.None);
        var checker = new RehearsalChecker(festival, doors, log);
        PrintDoors(doors, checker);
        Console.WriteLine($"conflicts: {(await results.ReadConflictsAsync(CancellationToken.None)).Count}");
        Record("The answers", checker.CheckAnswers());
        Record("The reports", await checker.CheckReportsAsync(admin, results));
        Record("The console", checker.CheckConsole(await Organisers.ReadZoneReportAsync(coordinator)));

        var privacy = new PrivacyRequests(admin, stack);
        var ticket = festival.Attendees[0].Id;
        var visited = doors.Where(door => door.ShownAnswers.Any(shown => shown.Ticket == ticket)).ToList();
        await Timeline.RunAsync("One attendee is exported and erased", () => privacy.ExportAndEraseAsync(visited));
        await Timeline.RunAsync("The event is anonymised", privacy.AnonymiseEventAsync);
        Record("The anonymised reports", await checker.CheckReportsAsync(admin, results));
    }

    private void Record(string subject, IEnumerable<string> problems)
    {
        var found = problems.ToList();
        PrintLines($"{subject}, differences", found);
        _problems.AddRange(found.Select(problem => $"{subject}: {problem}"));
    }
}
