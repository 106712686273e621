namespace Actors.SystemTests.Scans;

/// <summary>
/// Tests that <c>AdmissionChecker</c> accepts correct histories, and finds a planted violation of each entry rule.
/// </summary>
[Trait("Category", "Gate")]
public sealed class AdmissionCheckerTests
{
    private const int DayEndSecond = 100;

    private static readonly DateTimeOffset s_start = new(2027, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly TestRules s_rules = new(s_start.AddSeconds(DayEndSecond));

    private readonly Guid _certificate = Guid.NewGuid();
    private readonly Guid _reader = Guid.NewGuid();
    private readonly Dictionary<Guid, SimulatedScan> _sent = [];
    private readonly List<StoredScan> _log = [];
    private string _zone = TestRules.MainZone;
    private string _ticketType = TestRules.VipType;

    /// <summary>A zone and its correct answers to a series of online scans. "night" is the end of the day.</summary>
    public static TheoryData<string, string> CorrectHistories { get; } =
        new()
        {
            { "main", "absent admitted duplicate left absent admitted night duplicate left" },
            { "once", "admitted duplicate left duplicate night duplicate" },
            { "limited", "admitted admitted duplicate left duplicate night duplicate" },
            { "daily", "admitted duplicate left duplicate night admitted duplicate" },
            { "unlimited", "admitted admitted admitted left admitted" },
            { "lounge", "admitted duplicate night admitted duplicate" },
            { "lounge", "admitted night left absent" },
        };

    [Theory]
    [MemberData(nameof(CorrectHistories))]
    public void CheckAnswers_CorrectHistory_ReportsNothing(string zone, string answers)
    {
        _zone = zone;
        LogQuestions(answers);

        Assert.Empty(CreateChecker().CheckAnswers());
        Assert.Empty(CreateChecker().CheckConflicts([]));
    }

    [Theory]
    [InlineData("main", "admitted admitted")]
    [InlineData("main", "admitted night admitted")]
    [InlineData("once", "admitted left admitted")]
    [InlineData("limited", "admitted left admitted left admitted")]
    [InlineData("daily", "admitted left admitted")]
    [InlineData("daily", "admitted night admitted admitted")]
    [InlineData("lounge", "admitted admitted")]
    public void CheckAnswers_AdmittedAgainstThePolicy_ReportsADoubleAdmission(string zone, string answers)
    {
        _zone = zone;
        LogQuestions(answers);

        AssertSingle(ViolationKind.DoubleFirst, CreateChecker().CheckAnswers());
    }

    [Theory]
    [InlineData("main", "admitted left duplicate")]
    [InlineData("once", "duplicate")]
    [InlineData("limited", "admitted duplicate")]
    [InlineData("daily", "admitted night duplicate")]
    [InlineData("unlimited", "admitted duplicate")]
    [InlineData("lounge", "admitted night duplicate")]
    [InlineData("lounge", "wrong-type")]
    [InlineData("main", "unknown")]
    [InlineData("main", "left")]
    [InlineData("main", "admitted absent")]
    public void CheckAnswers_RefusalWithoutReasonOrWrongExit_ReportsAWrongAnswer(string zone, string answers)
    {
        _zone = zone;
        LogQuestions(answers);

        AssertSingle(ViolationKind.WrongAnswer, CreateChecker().CheckAnswers());
    }

    [Theory]
    [InlineData("lounge", "standard", "wrong-type")]
    [InlineData("lounge", "yesterday", "wrong-type")]
    [InlineData("unlimited", "yesterday", "wrong-time")]
    public void CheckAnswers_TicketTypeThatMayNotEnter_AcceptsOnlyItsRefusal(string zone, string type, string refusal)
    {
        _zone = zone;
        _ticketType = type;
        LogQuestions(refusal);
        Assert.Empty(CreateChecker().CheckAnswers());

        Log(CreateQuestion(second: 10) with { OverridesPolicy = true }, Answers.Admitted);

        AssertSingle(ViolationKind.WrongAnswer, CreateChecker().CheckAnswers());
    }

    [Fact]
    public void CheckAnswers_OverriddenPolicy_RequiresAdmission()
    {
        LogQuestions("admitted");
        Log(CreateQuestion(second: 10) with { OverridesPolicy = true }, Answers.Admitted);
        Assert.Empty(CreateChecker().CheckAnswers());
        Assert.Empty(CreateChecker().CheckConflicts([]));

        Log(CreateQuestion(second: 11) with { OverridesPolicy = true }, Answers.Duplicate);

        AssertSingle(ViolationKind.WrongAnswer, CreateChecker().CheckAnswers());
    }

    [Fact]
    public void CheckAnswers_EntryInAnotherZone_DoesNotCountIt()
    {
        LogQuestions("admitted");
        _zone = "once";
        LogQuestions("admitted");

        Assert.Empty(CreateChecker().CheckAnswers());
    }

    [Fact]
    public void CheckAnswers_OfflineEntry_CountsOnlyForQuestionsLoggedAfterIt()
    {
        _zone = "limited";
        Log(CreateQuestion(second: 2), Answers.Admitted);
        Log(CreateQuestion(second: 3), Answers.Admitted);
        LogOffline(second: 1, Answers.Admitted);
        Assert.Empty(CreateChecker().CheckAnswers());

        _zone = "once";
        LogOffline(second: 1, Answers.Admitted);
        Log(CreateQuestion(second: 2), Answers.Admitted);

        AssertSingle(ViolationKind.DoubleFirst, CreateChecker().CheckAnswers());
    }

    [Fact]
    public void CheckAnswers_ExitUploadedBeforeItsEntry_RequiresAdmission()
    {
        LogOffline(second: 2, Answers.Left);
        LogOffline(second: 1, Answers.Admitted);
        Log(CreateQuestion(second: 3), Answers.Duplicate);

        AssertSingle(ViolationKind.WrongAnswer, CreateChecker().CheckAnswers());
    }

    [Theory]
    [InlineData(true, "admitted")]
    [InlineData(false, "duplicate")]
    public void CheckAnswers_UndoUploadedBeforeItsTarget_CountsOnlyFromTheSameReader(bool isSameReader, string answer)
    {
        var entry = CreateQuestion(second: 1) with { Answer = Answers.Admitted };
        LogUndo(entry.Event, isSameReader ? _reader : Guid.NewGuid());
        Log(entry, Answers.Admitted);
        Log(CreateQuestion(second: 2), answer);

        Assert.Empty(CreateChecker().CheckAnswers());
    }

    [Fact]
    public void CheckAnswers_AnswerOfADoorReplaced_ReportsOutcomeChanged()
    {
        LogQuestions("admitted");
        Log(CreateQuestion(second: 10) with { Answer = Answers.Admitted }, Answers.Duplicate);

        AssertSingle(ViolationKind.OutcomeChanged, CreateChecker().CheckAnswers());
    }

    [Theory]
    [InlineData(1, 3, 1, true)]
    [InlineData(2, 3, 1, false)]
    [InlineData(1, 4, 1, false)]
    [InlineData(1, 3, 2, false)]
    public void CheckCounts_MixedHistory_AcceptsOnlyTheImpliedCounts(int inside, int entries, int exits, bool isRight)
    {
        LogQuestions("absent admitted duplicate left admitted");
        LogOffline(second: 10, Answers.Admitted);
        LogOffline(second: 11, Answers.Duplicate);
        LogUndo(LogOffline(second: 12, Answers.Admitted), _reader);

        var violations = CheckCounts(new ZoneTotals(inside, entries, exits), second: 20);

        Assert.Equal(isRight ? 0 : 1, violations.Count(violation => violation.Kind == ViolationKind.WrongCount));
    }

    [Fact]
    public void CheckCounts_AttendeeStillInsideAfterTheAutomaticCheckOut_ReportsAWrongCount()
    {
        _zone = "lounge";
        LogQuestions("admitted");
        var totals = new ZoneTotals(Inside: 1, Entries: 1, Exits: 0);

        Assert.Empty(CheckCounts(totals, DayEndSecond - 1));
        AssertSingle(ViolationKind.WrongCount, CheckCounts(totals, DayEndSecond));
    }

    [Fact]
    public void CheckCounts_UsedZoneMissingFromTheStatistics_ReportsAWrongCount()
    {
        LogQuestions("admitted");

        AssertSingle(
            ViolationKind.WrongCount,
            CreateChecker().CheckCounts(new Dictionary<string, ZoneTotals>(), s_start)
        );
    }

    [Theory]
    [InlineData("main")]
    [InlineData("once")]
    [InlineData("daily")]
    public void CheckConflicts_EarlierEntryUploadedLate_RequiresExactlyTheLaterEntry(string zone)
    {
        _zone = zone;
        var later = Log(CreateQuestion(second: 2), Answers.Admitted);
        var earlier = LogOffline(second: 1, Answers.Admitted);
        var checker = CreateChecker();

        Assert.Empty(checker.CheckConflicts([later]));
        AssertSingle(ViolationKind.WrongConflict, checker.CheckConflicts([]));
        AssertSingle(ViolationKind.WrongConflict, checker.CheckConflicts([later, earlier]));
        AssertSingle(ViolationKind.WrongConflict, checker.CheckConflicts([later, later]));
    }

    [Fact]
    public void CheckConflicts_LateExitAndItsUndo_CloseAndReopenTheConflict()
    {
        LogOffline(second: 1, Answers.Admitted);
        var second = LogOffline(second: 3, Answers.Admitted);

        var exit = LogOffline(second: 2, Answers.Left);
        AssertSingle(ViolationKind.WrongConflict, CreateChecker().CheckConflicts([second]));

        LogUndo(exit, _reader);
        Assert.Empty(CreateChecker().CheckConflicts([second]));
    }

    [Fact]
    public void CheckConflicts_WrongTicketTypeAdmittedOffline_RequiresAConflict()
    {
        _zone = "lounge";
        _ticketType = TestRules.StandardType;
        LogOffline(second: 1, Answers.Admitted);

        Assert.Empty(CreateChecker().CheckAnswers());
        AssertSingle(ViolationKind.WrongConflict, CreateChecker().CheckConflicts([]));
    }

    private static void AssertSingle(ViolationKind expected, IEnumerable<Violation> violations) =>
        Assert.Equal(expected, Assert.Single(violations).Kind);

    private static string GetScanType(string answer) =>
        answer is Answers.Left or Answers.Absent ? SimulatedScan.ExitType : SimulatedScan.EntryType;

    private AdmissionChecker CreateChecker() => new(s_rules, _sent, _log);

    private IEnumerable<Violation> CheckCounts(ZoneTotals reported, int second) =>
        CreateChecker()
            .CheckCounts(new Dictionary<string, ZoneTotals> { [_zone] = reported }, s_start.AddSeconds(second));

    private SimulatedScan CreateQuestion(int second) =>
        new(_certificate, Guid.NewGuid(), _reader, s_start.AddSeconds(second), IsOnline: true)
        {
            Zone = _zone,
            TicketType = _ticketType,
            Answer = Answers.Ask,
        };

    /// <summary>Logs one online scan per second with the given answers. "night" skips to the end of the day.</summary>
    private void LogQuestions(string answers)
    {
        var second = 0;
        foreach (var answer in answers.Split(' '))
        {
            if (answer == "night")
            {
                second = DayEndSecond;
                continue;
            }

            Log(CreateQuestion(second) with { Type = GetScanType(answer) }, answer);
            second++;
        }
    }

    private Guid LogOffline(int second, string answer) =>
        Log(CreateQuestion(second) with { Type = GetScanType(answer), Answer = answer, IsOnline = false }, answer);

    private void LogUndo(Guid target, Guid reader)
    {
        var undo = CreateQuestion(second: 0) with { Type = SimulatedScan.UndoType, Answer = null };
        Log(undo with { Related = target, Reader = reader }, storedAnswer: null);
    }

    private Guid Log(SimulatedScan scan, string? storedAnswer)
    {
        _sent.Add(scan.Event, scan);
        _log.Add(new StoredScan(scan.Certificate, scan.Event, Outcome: "", storedAnswer, scan.Time));
        return scan.Event;
    }
}
