namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionCapacityTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_midnight = s_noon.AddHours(12);

    private readonly PlaceReservations _reservations = new();
    private readonly ZoneCounter _counter = new([]);

    [Fact]
    public void Reserve_LastPlace_IsGivenToOnlyOneEntry()
    {
        var winner = Guid.NewGuid();

        Assert.Equal(29, Reserve(winner, s_noon));
        Assert.Equal(30, Reserve(Guid.NewGuid(), s_noon));
        Assert.Equal(29, Reserve(Guid.NewGuid(), s_noon, zone: "vip"));

        // A retry keeps its place, and the refused entry has reserved none.
        Assert.Equal(29, Reserve(winner, s_noon));
    }

    [Fact]
    public void Reserve_AfterAReservationWasReleasedOrHasExpired_GivesThePlaceAgain()
    {
        var counted = Guid.NewGuid();
        Reserve(counted, s_noon);

        _reservations.Release(counted);

        Assert.Equal(29, Reserve(Guid.NewGuid(), s_noon));
        Assert.Equal(30, Reserve(Guid.NewGuid(), s_noon.AddSeconds(4)));
        Assert.Equal(29, Reserve(Guid.NewGuid(), s_noon.AddSeconds(5)));
    }

    [Fact]
    public void GetCurrent_AtTheCheckOutTime_OmitsThoseAttendeesButKeepsTheirEntries()
    {
        var rules = EntryRules.CreateDefault("UTC");
        _counter.Add(new CountChange(Zone.MainId, 3, 0, [new(s_midnight, 2), new(Until: null, 1)]), s_noon);

        var before = _counter.GetCurrent(rules, campaignCapacity: null, s_noon)[0];
        var after = _counter.GetCurrent(rules, campaignCapacity: null, s_midnight)[0];

        Assert.Equal((3L, 1L), (before.GetInsideAt(s_noon), before.GetInsideAt(s_midnight)));
        Assert.Equal(new InsideCount(Until: null, 1), Assert.Single(after.Stays));
        Assert.Equal(3, after.Entries);
    }

    [Fact]
    public void Add_EntriesOnManyDays_KeepsOnlyTheCurrentStays()
    {
        // Each entry ends the previous day's stay, which has expired by then.
        for (var day = 0; day < 100; day++)
        {
            ImmutableArray<InsideCount> stays = [new(s_midnight.AddDays(day - 1), -1), new(s_midnight.AddDays(day), 1)];
            _counter.Add(new CountChange("vip", 1, 0, stays), s_noon.AddDays(day));
        }

        Assert.Equal(new InsideCount(s_midnight.AddDays(99), 1), Assert.Single(_counter.Get("vip").Stays));
    }

    [Theory]
    [InlineData(null, 500)]
    [InlineData(200, 200)]
    public void GetCurrent_CampaignCapacity_AppliesOnlyToAMainZoneWithoutOne(int? mainCapacity, int expected)
    {
        var rules = EntryRules.CreateDefault("UTC") with
        {
            Zones = [new Zone(Zone.MainId, Capacity: mainCapacity), new Zone("vip")],
        };

        var zones = _counter.GetCurrent(rules, campaignCapacity: 500, s_noon);

        Assert.Equal<int?>(expected, zones[0].Capacity);
        Assert.Null(zones[1].Capacity);
    }

    private long Reserve(Guid eventId, DateTimeOffset now, string zone = Zone.MainId) =>
        _reservations.Reserve(zone, capacity: 30, inside: 29, eventId, now);
}
