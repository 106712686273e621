namespace Actors.Tallying.Tests.Rules;

public sealed partial class ImportPlannerTests
{
    private const string OrderHeader = "Order code,Name,Email,Buyer name,Buyer email\n";
    private const string NamelessRow = "A1,,,Jo Falk,jo@example.org\n";

    [Theory]
    [InlineData("Order code,Invoice address name,Order email,Attendee name", "A1,Jo Falk,jo@example.org,")]
    [InlineData("Order #,Buyer first name,Buyer last name,Buyer email", "A1,Jo,Falk,jo@example.org")]
    [InlineData("Référence commande;Nom payeur;Prénom payeur;Email payeur", "A1;Falk;Jo;jo@example.org")]
    [InlineData("N° de commande;Nom de l’acheteur;E-mail acheteur", "A1;Jo Falk;jo@example.org")]
    [InlineData("Bestell-Nr.;Käufer;E-Mail des Käufers", "A1;Jo Falk;jo@example.org")]
    public void Import_NamelessTicketsOfAnyShop_FormOneBookingOnce(string header, string row)
    {
        var file = $"{header}\n{row}\n{row}";

        Assert.Equal("2 new", Import(file));
        Assert.Equal("2 unchanged", Import(file));

        var tickets = ListAttendees();
        var booking = Assert.Single(tickets.Select(ticket => ticket.Booking!).Distinct());
        Assert.Equal(new Booking(booking.Id, "A1", "Jo Falk", "jo@example.org"), booking);
        Assert.All(tickets, ticket => Assert.Empty(ticket.Data.Concat(ticket.Metadata)));
    }

    [Theory]
    [InlineData("A1,Ali Dane,ali@example.org,Jo Falk,jo@example.org\n", "Ali Dane")]
    [InlineData("A1,Jo Falk,,,\n", "Jo Falk")]
    public void Reimport_ThatNamesANamelessTicket_KeepsAllTickets(string row, string name)
    {
        const string First = OrderHeader + NamelessRow + NamelessRow;
        Import(First);
        var ids = ListTicketIds();

        Assert.Equal("1 updated, 1 unchanged", Import(OrderHeader + row + NamelessRow));
        Assert.Single(ListAttendees(), ticket => ticket.NameOrEmpty == name);
        Import(First);

        Assert.Equal(ids, ListTicketIds());
    }

    [Theory]
    [InlineData("Jo Falk", "email:5,buyerName:0")]
    [InlineData("Jo Falk", "buyerName:0")]
    [InlineData("", "name:4,email:5,buyerName:0")]
    public void Reimport_OfAFileThatWasReadWithoutBookings_KeepsTheCodes(string name, string columns)
    {
        var row = $",{name},,Jo Falk,jo@example.org\n";
        var file = $"{OrderHeader}A1{row}A1{row}B2{row}";
        Import(file, $"columns=bookingReference:0,buyerEmail:0,{columns}");
        var codes = ListAttendees().Select(DescribeCode).ToHashSet();

        Assert.StartsWith("3 updated", Import(file), StringComparison.Ordinal);
        Assert.StartsWith("3 unchanged", Import(file), StringComparison.Ordinal);

        var tickets = ListAttendees();
        Assert.True(codes.SetEquals(tickets.Select(DescribeCode)));
        Assert.Equal(2, tickets.DistinctBy(ticket => ticket.Booking).Count());

        static string DescribeCode(CertificateInfo ticket) => $"{ticket.Id} {ColumnTypes.ToJson(ticket.Data)}";
    }

    [Theory]
    [InlineData("Buyer name,Buyer email\nJo Falk,jo@example.org\nJo Falk,jo@example.org")]
    [InlineData("Order code,Ticket number\na1,T-1\na1,T-2")]
    public void Reimport_OfNamelessTicketsWithOtherColumns_AddsNone(string file)
    {
        Import(OrderHeader + NamelessRow + NamelessRow);
        var ids = ListTicketIds();

        Import(file);

        Assert.Equal(ids, ListTicketIds());
        Assert.All(ListAttendees(), ticket => Assert.Equal("A1", ticket.Booking?.Reference));
    }

    [Fact]
    public void Reimport_ThatGainsOrdersAndNumbers_DividesTheTicketsOfABuyer()
    {
        Import("Buyer name,Ticket type\nJo Falk,Adult\nJo Falk,Adult");

        Assert.Equal("2 updated", Import("Buyer name,Order code,Ticket number\nJo Falk,A1,T-1\nJo Falk,B2,T-2"));
    }

    [Theory]
    [InlineData("family.csv", "3 new", 1, "jo@example.org")]
    [InlineData("unnamed-with-buyer.csv", "2 new", 2, "piet@example.org")]
    [InlineData("tito.csv", "2 new, 1 cancelled", 1, "p@example.org")]
    public void Import_TicketWithoutAnAddress_GoesToItsBuyer(string file, string summary, int bookings, string buyer)
    {
        Assert.Equal(summary, ImportSample(file, "suggestions=true"));

        var tickets = ListAttendees();
        Assert.Equal(bookings, tickets.DistinctBy(ticket => ticket.Booking!.Id).Count());
        Assert.Equal(buyer, Assert.Single(tickets, ticket => ticket.Email.Length == 0).Recipient);
    }

    [Fact]
    public void Import_OnlyTheSecondOrderOfAnAttendee_AddsATicket()
    {
        Import(OrderHeader + "A1,Jo Falk,jo@example.org,,");
        Import(OrderHeader + "B2,Jo Falk,jo@example.org,,\n-,Ali Dane,,,\nN/A,Sam Wirt,,,");

        var references = ListAttendees().Select(ticket => ticket.Booking?.Reference ?? "none");
        Assert.Equal(["A1", "B2", "none", "none"], references.Order(StringComparer.Ordinal));
    }

    [Fact]
    public void Reimport_NamelessTicketOfAnotherBuyer_IsTransferred()
    {
        Import("Ticket number,Buyer email\nT-1,jo@example.org");

        var summary = Import("Ticket number,Buyer email\nT-1,bo@example.org");

        Assert.StartsWith("1 transferred", summary, StringComparison.Ordinal);
        Assert.Equal("bo@example.org", Assert.Single(ListAttendees()).Recipient);
    }

    [Theory]
    [InlineData("A1,Ali Dane,ali@example.org,,\nA1,Sam Wirt,sam@example.org,,")]
    [InlineData("A1,Sam Wirt,sam@example.org,,\nA1,Ali Dane,ali@example.org,,")]
    public void Reimport_ThatNamesTicketsWithAddresses_LeavesEachCodeWithItsAddress(string rows)
    {
        Import(OrderHeader + "A1,,ali@example.org,,\nA1,,sam@example.org,,");
        var addresses = ListAttendees().ToDictionary(ticket => ticket.Id, ticket => ticket.Email);

        Assert.Equal("2 updated", Import(OrderHeader + rows));

        Assert.All(ListAttendees(), ticket => Assert.Equal(addresses[ticket.Id], ticket.Email));
    }

    [Fact]
    public void Reimport_OfAnErasedAttendeeWhoseTicketWasNameless_IsRefused()
    {
        const string Named = OrderHeader + NamelessRow + "A1,Ali Dane,ali@example.org,Jo Falk,jo@example.org";
        Import(OrderHeader + NamelessRow + NamelessRow);
        Import(Named);
        var ali = Assert.Single(ListAttendees(), ticket => ticket.NameOrEmpty.Length > 0);
        _event.Erase(ali.Id);

        Import(Named);

        Assert.All(ListAttendees(), ticket => Assert.Empty(ticket.NameOrEmpty));
    }

    [Theory]
    [InlineData("Name,Email\nAli Dane,ali@example.org")]
    [InlineData(OrderHeader + "A1,Ali Dane,ali@example.org,,")]
    [InlineData(OrderHeader + "B2,Ali Dane,ali@example.org,,\nA1,Ali Dane,ali@example.org,,")]
    public void Reimport_OfAnErasedAttendeeWithOrWithoutTheOrder_IsRefused(string file)
    {
        Import(OrderHeader + "A1,Ali Dane,ali@example.org,,");
        var ali = Assert.Single(ListTicketIds());
        _event.Erase(ali);

        Import(file);

        Assert.All(ListAttendees(), ticket => Assert.Empty(ticket.NameOrEmpty));
    }

    [Fact]
    public void Import_AddressWithoutAnEnding_Warns() =>
        Assert.Equal("1 new, line 2 email_incomplete", Import("Booked by,Email\nTom,tom.li@example"));

    [Theory]
    [InlineData("Booked by;No. of seats;Ticket type")]
    [InlineData("Nom;Nombre de places;Tarif")]
    [InlineData("Bestellnummer;Anzahl;Ticketart")]
    public void Reimport_WithOtherQuantities_KeepsEachTicketAndItsType(string header)
    {
        Assert.Equal("3 new", Import($"{header}\nJo;2;Adult\nJo;1;Child"));
        Assert.Equal("2 new, 3 unchanged", Import($"{header}\nJo;3;Adult\nJo;2;Child"));
        Assert.Equal(
            "3 unchanged, 2 blocked, line 3 cancelled_blocked, line 3 cancelled_blocked",
            Import($"{header}\nJo;2;Child\nJo;1;Adult")
        );

        Assert.NotNull(Assert.Single(ListAttendees().Select(ticket => ticket.Booking).Distinct()));
    }

    [Theory]
    [InlineData("Name;Qty;Order code\nAda;2;A1\nBob;2;A1", "2 new")]
    [InlineData("Name;Qty;Ticket number\nAda;2;T-1", "1 new, line 2 quantity_ignored")]
    [InlineData("Name;Qty\nAda;2,00\nBob;0\nCy;1001", "2 new, 1 cancelled, 1 refused, line 4 quantity_invalid")]
    public void Import_QuantityThatAsksForNoFurtherTickets_AddsNone(string file, string summary) =>
        Assert.Equal(summary, Import(file));
}
