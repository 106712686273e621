namespace Actors.Bench.Rehearsal;

/// <summary>The two-day event: its rules, its attendees, and the order in which they come to the doors.</summary>
internal sealed class Festival(RetryingClient admin, int attendeeCount)
{
    public const string Name = "Winter Festival";
    public const string Slug = "winter-festival";
    public const string Path = $"/api/campaigns/{Slug}";
    public const string EmailDomain = "attendees.example";

    /// <summary>The surname of the attendee who later asks to be erased. It is unique.</summary>
    public const string ErasedSurname = "Okonkwo";

    private const int ReturningPercent = 40;
    private const int RecentVisitorCount = 300;

    private static readonly string[] s_givenNames = ["Amara", "Zoé", "Jürgen", "Li", "Олег", "Maria", "Noah", "Fatou"];
    private static readonly string[] s_surnames =
    [
        "Martin",
        "Müller",
        "Nguyen",
        "O'Brien",
        "Иванов",
        "Silva",
        "Diallo",
    ];

    private static readonly (string Id, string Name)[] s_types =
    [
        (TestRules.StandardType, "Both days"),
        (TestRules.VipType, "VIP"),
        (TestRules.FirstDayType, "Day 1"),
        (TestRules.SecondDayType, "Day 2"),
    ];

    private int _arrivalCount;

    public TestRules Rules { get; private set; } = TestRules.Create(TimeProvider.System.GetUtcNow());

    /// <summary>The attendees in the order of their arrival. The first is the one who is erased.</summary>
    public IReadOnlyList<AttendeeLine> Attendees { get; private set; } = [];

    /// <summary>Returns the attendee list as a ticket shop would export it.</summary>
    public byte[] CreateAttendeeFile()
    {
        var rows = Enumerable
            .Range(0, attendeeCount)
            .Select(number =>
            {
                var surname = number == 0 ? ErasedSurname : s_surnames[number % s_surnames.Length];
                var givenName = s_givenNames[number / s_surnames.Length % s_givenNames.Length];
                var type = s_types[number % s_types.Length].Name;
                return $"{givenName},{surname},guest{number}@{EmailDomain},{type}";
            });
        return Encoding.UTF8.GetBytes(string.Join('\n', rows.Prepend("First name,Last name,Email,Ticket type")));
    }

    /// <summary>Saves the dates, zones and ticket types, so that the first day ends after at least the given time.</summary>
    /// <remarks>Containers share the machine's clock, so the rehearsal moves the end of the day instead.</remarks>
    public async Task ScheduleAsync(TimeSpan firstDay)
    {
        Rules = TestRules.Create(TimeProvider.System.GetUtcNow() + firstDay);
        var (start, night, end) = (Rules.DayEnd.AddDays(-1), Rules.DayEnd, Rules.DayEnd.AddDays(1));
        await admin.PutAsync(
            Path,
            new
            {
                name = Name,
                timeZone = "UTC",
                startDate = GetDay(start),
                endDate = GetDay(night),
            }
        );
        foreach (var (id, name) in s_types)
        {
            DateTimeOffset[][]? windows = id switch
            {
                TestRules.FirstDayType =>
                [
                    [start, night],
                ],
                TestRules.SecondDayType =>
                [
                    [night, end],
                ],
                _ => null,
            };
            await admin.PutAsync($"{Path}/ticket-types/{id}", new { name, windows });
        }

        foreach (var zone in TestRules.Zones)
        {
            await admin.PutAsync($"{Path}/zones/{zone.Id}", Rules.CreateZoneBody(zone));
        }
    }

    /// <summary>Returns the event day that contains a time. A day has the date on which most of it falls.</summary>
    public DateOnly GetDay(DateTimeOffset time)
    {
        var dayEnds = Rules.DayEnd.TimeOfDay;
        var startDate = DateOnly.FromDateTime((time - dayEnds).UtcDateTime);
        return dayEnds <= TimeSpan.FromHours(12) ? startDate : startDate.AddDays(1);
    }

    public async Task LoadAttendeesAsync()
    {
        var attendees = new List<AttendeeLine>();
        while (attendees.Count < attendeeCount)
        {
            var page = await admin.GetAsync($"{Path}/certificates?limit=200&offset={attendees.Count}");
            var items = page.GetProperty("items").Deserialize<AttendeeLine[]>(JsonSerializerOptions.Web)!;
            Cluster.Check.That(items.Length > 0);
            attendees.AddRange(items);
        }

        Attendees =
        [
            .. attendees
                .Shuffle()
                .OrderByDescending(line => line.Name.EndsWith(ErasedSurname, StringComparison.Ordinal)),
        ];
    }

    /// <summary>Returns an attendee who has just arrived, or who was recently at a door.</summary>
    public AttendeeLine NextVisitor()
    {
        var arrived = Math.Min(Volatile.Read(ref _arrivalCount), Attendees.Count);
        if (arrived > 0 && Random.Shared.Next(100) < ReturningPercent)
        {
            return Attendees[Random.Shared.Next(Math.Max(0, arrived - RecentVisitorCount), arrived)];
        }

        return Attendees[(Interlocked.Increment(ref _arrivalCount) - 1) % Attendees.Count];
    }

    public async Task<string> ReadQrTextAsync(Guid ticket)
    {
        var response = await admin.GetAsync($"/qrcode/{Slug}/get-certificate/{ticket}");
        return response.GetProperty("data").GetProperty("qrcode_text").GetString()!;
    }

    /// <summary>Adds a scanner and returns its link.</summary>
    public async Task<Uri> AddReaderAsync(Guid reader, string name, string zone, string direction)
    {
        var body = new
        {
            name,
            zone,
            direction,
            gate = name,
            secret = reader,
            offlineRoster = true,
        };
        var response = await admin.PostAsync($"{Path}/readers", body);
        return new Uri(response.GetProperty("url").GetString()!);
    }
}
