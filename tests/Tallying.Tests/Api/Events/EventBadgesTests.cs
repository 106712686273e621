using Actors.Organisations;

namespace Actors.Tallying.Tests.Api;

public sealed class EventBadgesTests
{
    private static readonly EventDetails s_event = new("Europe/Paris", new(2027, 3, 16), new(2027, 3, 18));

    private static readonly EntryRules s_rules = EntryRules.CreateDefault(s_event.TimeZone) with
    {
        Event = s_event,
        Types =
        [
            new TicketType("full", "Full pass"),
            new TicketType("ends", "First and last day", "#ffee00", [GetDay(18), GetDay(16)]),
            new TicketType("start", Windows: [GetDay(16), GetDay(17)]),
        ],
    };

    private readonly EventBadges _badges = new(
        "Civic Tech Days",
        s_rules,
        OrganisationProvider.Fixed(new OrganisationProfile()),
        Language.English
    );

    [Fact]
    public void Sort_WithMixedTickets_OrdersBySurnameAndPutsNamelessTicketsLast()
    {
        CertificateInfo[] tickets =
        [
            Create("", ""),
            Create("Anna", "Zola"),
            Create("Maria", "del Carmen"),
            Create("Zoé", "Adam"),
            Create("Paul", "Éluard"),
            Create("Bob", "Brown") with
            {
                Revoked = true,
            },
        ];

        Assert.Equal(
            ["Zoé Adam", "Maria del Carmen", "Paul Éluard", "Anna Zola", ""],
            EventBadges.Sort(tickets.Select(ToPrintable)).Select(ticket => ticket.Certificate.NameOrEmpty)
        );
    }

    [Theory]
    [InlineData("Maria", "del Carmen", "Maria", "del Carmen")]
    [InlineData("小明", "王", "王小明", "")]
    [InlineData("花子", "山田", "山田 花子", "")]
    [InlineData("", "Sukarno", "Sukarno", "")]
    public void Describe_ForAName_KeepsItsOwnOrder(string given, string surname, string headline, string rest)
    {
        var badge = Describe(Create(given, surname));

        Assert.Equal((headline, rest, ""), (badge.Headline, badge.Surname, badge.LatinName));
    }

    [Theory]
    [InlineData("full", "Full pass", "16–18 March", "#2447c5")]
    [InlineData("ends", "First and last day", "16 March, 18 March", "#ffee00")]
    [InlineData("start", "start", "16–17 March", "#5b6b1a")]
    public void Describe_ForATicketType_ShowsItsNameDaysAndColour(string type, string name, string dates, string colour)
    {
        var badge = Describe(Create("Ada", "King") with { Type = type });

        Assert.Equal((name, dates, colour), (badge.Category, badge.Dates, badge.Colour));
    }

    [Theory]
    [InlineData("Monday pass", "start")]
    [InlineData("Speaker", "Speaker")]
    public void Describe_DayTicketWithACategory_ShowsItUnlessItNamesADay(string category, string expected)
    {
        var data = TextPairExtensions.SetField([], TicketKeys.Category, category);

        Assert.Equal(expected, Describe(Create("Ada", "King") with { Type = "start", Data = data }).Category);
    }

    [Theory]
    [InlineData("", "Dave Singh")]
    [InlineData("King", "")]
    public void Describe_TicketOfABooking_ShowsTheBuyerOnlyIfItHasNoName(string surname, string expected)
    {
        var ticket = Create("", surname) with { Booking = new(Guid.NewGuid(), BuyerName: "Dave Singh") };

        Assert.Equal(expected, Describe(ticket).Company);
    }

    [Fact]
    public void Describe_TicketOfASession_ShowsItsTimesWithoutTheMargins()
    {
        var start = DayEnds.ToInstant(
            new DateOnly(2027, 3, 17),
            new TimeOnly(14, 30),
            TimeZones.Find(s_event.TimeZone)
        );
        var ticket = Create("Ada", "King") with
        {
            ValidityStart = start.AddMinutes(-15),
            ValidityEnd = start.AddMinutes(45),
        };
        var printable = ToPrintable(ticket) with { SessionTimes = new(start, start.AddMinutes(30)) };

        Assert.Equal("17 March, 14:30–15:00", _badges.Describe(printable).Dates);
    }

    private static TimeWindow GetDay(int day) =>
        ZoneDays.GetPeriod(s_event, new Zone(Zone.MainId).DayEnds, new DateOnly(2027, 3, day));

    private static CertificateInfo Create(string given, string surname)
    {
        var data = TextPairExtensions.SetField([], HolderKeys.Name, PersonName.Join(given, surname));
        var metadata = TextPairExtensions
            .SetField([], HolderKeys.GivenName, given)
            .SetField(HolderKeys.Surname, surname);
        return new(Guid.NewGuid(), "expo", data, metadata, null, null, Version: 1, Revoked: false, "QR");
    }

    private static PrintableTicket ToPrintable(CertificateInfo ticket) => new(ticket, "K7M2-9QXA");

    private BadgeContent Describe(CertificateInfo ticket) => _badges.Describe(ToPrintable(ticket));
}
