namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private const int BystanderCount = 200;

    /// <param name="expected">A text that the plan has only if the lookups have found the ticket that matters.</param>
    [Theory]
    [InlineData("Name;Email|Katherine Johnson;kj@example.org", " New ")]
    [InlineData("Name;Email|Ada Lovelace;ada@example.org", " Unchanged ")]
    [InlineData("Name;Email|Ada Lovelace;countess@example.org", "possible-corrections")]
    [InlineData("Name;Email|Ada King;ada@example.org", "shared-addresses")]
    [InlineData("Name|Ada Lovleace", "possible-corrections")]
    [InlineData("Name|Hopper Grace Brewster", "possible-corrections")]
    [InlineData("Name|Grace Hopper|Nina One|Nina Two", "other-list")]
    [InlineData("Name|Li Wen Ann|Li Wne", " New ")]
    [InlineData("Name;Ticket number|Somebody Else;42", "holder-conflicts")]
    [InlineData("Name;Ticket number|Turing;T-42", "further-tickets")]
    [InlineData("Name;Booking reference;Ticket number|Lise Meitner;B7;58", "further-tickets")]
    [InlineData("Name;Booking reference|Lise Meitner;C3", "partial-bookings")]
    [InlineData("Name;Member|Mary Fairfax;0731", "changed-attendees")]
    [InlineData("Name;Locker|Katherine Johnson;L1", " New ")]
    [InlineData("Name;Booking reference|Emmy Noether;9001", " Updated ")]
    [InlineData("Name;Email|Ada Lovelace;ada@example.org|Ada Lovelace;ada@example.org", "repeated")]
    public async Task ImportPlan_FewRowsInALargeEvent_IsAsWithAllTicketsButLoadsFew(string file, string expected)
    {
        await SaveLargeEventAsync();
        var table = ReadTable(file);
        var loader = Storage.GetService<ImportTicketLoader>();

        var planned = await loader.TryPlanWithLookupsAsync("expo", table, CreateEventWithoutSessions(), Cancellation);

        var (plan, known) = Assert.NotNull(planned);
        var all = await loader.LoadAllAsync("expo", CreateEventWithoutSessions(), Cancellation);
        Assert.Equal(Describe(ImportPlanner.Plan(AttendeeFileReader.Read(table, all), all)), Describe(plan));
        Assert.Contains(expected, Describe(plan), StringComparison.Ordinal);
        Assert.InRange(plan.MissingCount, BystanderCount, BystanderCount + 8);
        Assert.InRange(known.Tickets.Count, 5, 25);
    }

    [Fact]
    public async Task ImportPlan_SessionIsOverbookedByTicketsThatAreNotLoaded_Warns()
    {
        var session = await AddSessionAsync(Scans.Time.AddDays(7)) with { Places = 20 };
        await Task.WhenAll(
            Enumerable.Range(0, 20).Select(number => SaveTicketAsync(CreateTicket($"Guest {number}", session)))
        );
        await UpdateIndexAsync(Index);
        var empty = CreateEventWithoutSessions() with
        {
            Sessions = new Dictionary<Guid, EventSession> { [session.Id] = session },
        };

        var planned = await Storage
            .GetService<ImportTicketLoader>()
            .TryPlanWithLookupsAsync("expo", ReadTable($"Name;Session|Grace Hopper;{session.Id}"), empty, Cancellation);

        var (plan, known) = Assert.NotNull(planned);
        Assert.Equal("session_overbooked", Assert.Single(Assert.Single(plan.Rows).Result.Warnings).Code);
        Assert.Equal(20, plan.MissingCount);
        Assert.Equal(5, known.Tickets.Count);
    }

    private EventTickets CreateEventWithoutSessions() =>
        new(s_secret, new(Revision: 0, [Scans.Rules], HighestLimit: 1), [], new Dictionary<Guid, byte[]>())
        {
            Now = Scans.Time,
            MaxMissing = 5,
        };

    /// <summary>The tickets that matter come last, so that the first missing attendees do not include them.</summary>
    private async Task SaveLargeEventAsync()
    {
        var bystanders = Enumerable
            .Range(0, BystanderCount)
            .Select(number => Create($"Guest {number}", new TextPair("email", $"guest{number}@example.org")));
        await Task.WhenAll(bystanders.Select(SaveTicketAsync));
        CertificateInfo[] others =
        [
            Create("Ada Lovelace", new TextPair("email", "ada@example.org")),
            Create("Grace Hopper"),
            Create("Alan Turing", new TextPair("reference", "42")),
            Create("Mary Somerville", new TextPair("Member", "00731")),
            Create("") with
            {
                Booking = BookingRules.Create(s_secret, "9001", "", ""),
            },
            Create("", new TextPair("reference", "57")) with
            {
                Booking = BookingRules.Create(s_secret, "B7", "", ""),
            },
            .. Enumerable
                .Range(0, 2)
                .Select(_ => Create("") with { Booking = BookingRules.Create(s_secret, "C3", "", "") }),
            Create("Katherine Jonson") with
            {
                Revoked = true,
                Erased = true,
                Data = [],
            },
        ];
        await Task.WhenAll(others.Select(SaveTicketAsync));
        await UpdateIndexAsync(Index);

        static CertificateInfo Create(string name, params TextPair[] metadata) =>
            new(Guid.NewGuid(), "expo", [new("name", name)], [.. metadata], null, null, 1, Revoked: false, "AC1:");
    }
}
