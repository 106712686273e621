using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>An organiser, four people and two doors at one event. A club runs beside it.</summary>
internal sealed class FairWorld : World
{
    public const string Slug = "fair";
    public const string Event = $"/api/campaigns/{Slug}";

    private readonly FairReader _reader;
    private readonly TicketInvariants _tickets;
    private bool _areViewsCurrent;
    private int _courseCount;

    public FairWorld(Fair setup)
        : base(setup.Start)
    {
        Setup = setup;
        _reader = new(this);
        _tickets = new(this);
        Places = new(this);
        Doors = new(this);
        Attendance = new(this);
        Inboxes = new(this);
        Lent = new(this);
        Club = new(this);
    }

    public Fair Setup { get; }

    /// <summary>What staff see now.</summary>
    public FairViews Views { get; private set; } = FairViews.Empty;

    /// <summary>What they saw before the current step.</summary>
    public FairViews Before { get; private set; } = FairViews.Empty;

    public PlaceInvariants Places { get; }

    public Doors Doors { get; }

    public AttendanceInvariants Attendance { get; }

    public Inboxes Inboxes { get; }

    public LentScanner Lent { get; }

    public Club Club { get; }

    /// <summary>The event whose series the steps change, or null.</summary>
    public Course? Course { get; set; }

    /// <summary>The people whose child has been erased, and has not been named again.</summary>
    public HashSet<Person> WithErasedChild { get; } = [];

    /// <summary>Who has asked for a nameless companion's place, and in which session.</summary>
    public HashSet<(Person? Person, string SessionId)> WithCompanion { get; } = [];

    /// <summary>The <see cref="TicketView.Chain"/> of each ticket that a sign-up created.</summary>
    public HashSet<int> SignedUpTickets { get; } = [];

    /// <summary>The ID of each <see cref="Slot"/>. It is empty without sessions.</summary>
    public List<string> SessionIds { get; } = [];

    /// <summary>The people whose tickets the current undo has a reason to keep.</summary>
    public HashSet<string> KeptByUndo { get; } = [];

    public override IEnumerable<DateTimeOffset> Boundaries =>
        [
            At(Today.AddDays(1)),
            .. Views.SignUps.Select(signUp => signUp.Line.Time("expiresAt")).OfType<DateTimeOffset>(),
            .. Views
                .Sessions.Where(session => !session.IsCalledOff)
                .SelectMany(session => ListBoundaries(session.Times)),
            .. Doors.FormerEnds,
        ];

    public static string FormatLocal(DateTimeOffset time, string format) =>
        TimeZoneInfo.ConvertTime(time, Zone).ToString(format, CultureInfo.InvariantCulture);

    /// <summary>Whether a restore has lost data, which pauses sign-up (docs/operate/backup.md).</summary>
    public bool IsSignUpPaused { get; private set; }

    public string NextCourseSlug() => $"course-{++_courseCount}";

    public SessionView? FindSession(Slot slot) => Views.FindSession(Setup.HasSessions ? SessionIds[(int)slot] : "");

    /// <summary>Returns a session that has neither ended nor been called off.</summary>
    public SessionView? FindUpcoming(Slot slot) =>
        FindSession(slot) is { IsCalledOff: false } session && Now < session.Times.Until ? session : null;

    /// <summary>Returns the unrevoked ticket that a person would use: one for now, or else the newest.</summary>
    public TicketView? FindTicket(Person person) => Choose(Views.LiveTickets.Where(ticket => ticket.Owner == person));

    public TicketView? FindRevokedTicket(Person person) =>
        Choose(
            Views.Tickets.Where(ticket => ticket.Owner == person && ticket.IsRevoked && !ticket.Page.Flag("erased"))
        );

    public string GetSessionName(string id) => id.Length == 0 ? "the event" : $"{(Slot)SessionIds.IndexOf(id)}";

    public Task<Reply> SaveSignUpPageAsync(bool isPublished, int? limit) =>
        Staff.PutAsync(
            $"{Event}/sign-up",
            new
            {
                isPublished,
                limit = Setup.HasSessions ? null : limit,
                allowsCertificates = true,
            }
        );

    /// <summary>Also reads each email when it arrives, because time may pass before the step ends.</summary>
    /// <remarks>A place that staff have freed is offered by a reminder, so that takes up to a minute.</remarks>
    public override async Task SettleAsync()
    {
        await base.SettleAsync();
        _areViewsCurrent = Inboxes.HasUnread || Views.SignUps.Exists(signUp => signUp.IsQueued);
        if (!_areViewsCurrent)
        {
            return;
        }

        await ReadAsync();
        if (Inboxes.ListUnsentOffers().Any() && !Mail.IsDown)
        {
            await Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
            await ReadAsync();
        }

        async Task ReadAsync()
        {
            Views = await _reader.ReadAsync();
            await Inboxes.ReadAsync();
        }
    }

    public override async Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome)
    {
        Views = _areViewsCurrent ? Views : await _reader.ReadAsync();
        IsSignUpPaused = await Get<Tables>()
            .FindAsync<bool>($"SELECT {EpochStore.HasUnconfirmedLossSql}", new { }, CancellationToken.None);
        SignedUpTickets.UnionWith(
            Views.Tickets.Where(ticket => ticket.BookingId is not null).Select(ticket => ticket.Chain)
        );
        var facts = new Dictionary<string, string>();
        await _tickets.CheckAsync(step, facts);
        Places.Check(step, facts);
        await SessionlessPlaceInvariants.CheckAsync(this);
        await Doors.CheckAsync(facts);
        await Attendance.CheckAsync(step, facts);
        await Inboxes.CheckAsync();
        await Lent.CheckAsync();
        await Club.CheckAsync(facts);
        if (Course is not null)
        {
            facts["the course"] = string.Join(", ", (await Course.ListAsync(this)).Select(Course.Describe));
        }

        Before = Views;
        return facts;
    }

    public override void OnBackedUp()
    {
        Doors.OnBackedUp();
        Attendance.OnBackedUp();
        Club.OnBackedUp();
    }

    public override void OnRestored()
    {
        Doors.OnRestored();
        Inboxes.OnRestored();
        Attendance.OnRestored();
        Club.OnRestored();
        Course = null;
    }

    protected override async Task PopulateAsync()
    {
        await CreateEventAsync();
        await Doors.OpenAsync();
        await Lent.OpenAsync();
        await Club.OpenAsync();
        (await SaveSignUpPageAsync(isPublished: true, Fair.Places)).Required();
        Step[] crowd =
        [
            new Book(Person.Ada, Slot.First, Party.Alone, AndNext: false),
            new AddAttendee(Person.Dan, Slot.First, ForAllDates: false, WithoutEmail: false),
            new Book(Person.Cleo, Slot.First, Party.Alone, AndNext: false),
        ];
        foreach (var step in crowd.Take((int)Setup.Crowd))
        {
            Views = await _reader.ReadAsync();
            await step.RunAsync(this);
            await SettleAsync();
        }

        Before = await _reader.ReadAsync();
    }

    /// <remarks>These are the reminder, the opening of the doors, the start, the end and the end of validity.</remarks>
    private static DateTimeOffset[] ListBoundaries(TimeWindow times) =>
        [
            times.From.AddDays(-1) + Inboxes.ReminderDelay,
            times.From.AddHours(-1),
            times.From,
            times.Until,
            times.Until.AddMinutes(15),
        ];

    private TicketView? Choose(IEnumerable<TicketView> tickets) =>
        tickets.OrderBy(ticket => ticket.Covers(Now)).LastOrDefault();

    private async Task CreateEventAsync()
    {
        var day = $"{Setup.FirstDay:O}";
        object details = Setup.HasSessions
            ? new { name = "Fair", offlineRoster = true }
            : new
            {
                name = "Fair",
                offlineRoster = true,
                startDate = day,
                endDate = day,
                startTime = "10:00",
                endTime = "12:00",
            };
        (await Staff.PutAsync(Event, details)).Required();
        foreach (var times in Enum.GetValues<Slot>().Where(_ => Setup.HasSessions).Select(Setup.GetTimes))
        {
            var added = await Staff.PostAsync(
                $"{Event}/sessions",
                new
                {
                    start = times.From,
                    end = times.Until,
                    places = Fair.Places,
                }
            );
            SessionIds.Add(added.Required().Json.Items("items")[0].Text("id"));
        }

        object? zone = Setup.Entrance switch
        {
            Entrance.OnlyOnce => new { policy = "once" },
            Entrance.NightlyCheckOut => new
            {
                checkOut = true,
                dayEnds = "04:00",
                checkOutDuringSessions = false,
            },
            Entrance.EnforcedCapacity => new { capacity = Fair.Places, refuseWhenFull = true },
            _ => null,
        };
        if (zone is not null)
        {
            (await Staff.PutAsync($"{Event}/zones/main", zone)).Required();
        }
    }
}
