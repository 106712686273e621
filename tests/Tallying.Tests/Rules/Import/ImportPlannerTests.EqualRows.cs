namespace Actors.Tallying.Tests.Rules;

// Attendees with several tickets that only their order in the file tells apart.
public sealed partial class ImportPlannerTests
{
    [Fact]
    public void Reimport_CancelledRowThatRevokedATicket_LeavesItsNamesakeAlone()
    {
        const string Later = "Name;Status\nAda;cancelled";
        Import("Name\nAda\nAda");

        Assert.Equal("1 revoked", Import(Later, "revoke=true"));
        Assert.Equal("1 cancelled", Import(Later, "revoke=true"));
    }

    [Fact]
    public void Reimport_CancelledBarcodeThatBlockedATicket_LeavesItsNamesakeAlone()
    {
        const string Later = $"Name;Email;Barcode;Status\nAda;a@example.org;{FirstBarcode};cancelled";
        Import("Name;Email\nAda;a@example.org\nAda;a@example.org");

        Assert.Equal("1 blocked, line 2 cancelled_blocked", Import(Later));
        Assert.Equal("1 unchanged, line 2 cancelled_blocked", Import(Later));
    }

    [Fact]
    public void Reimport_NamesakeGetsTheOthersType_EachKeepsTheirTicket()
    {
        Import("Name;Ticket type;Company\nAda;Child;ACME\nAda;Adult;Globex");
        var companies = ListAttendees().ToDictionary(ticket => ticket.Id, ticket => ticket.ReadHolder().Company);

        Import("Name;Ticket type;Company\nAda;Adult;ACME\nAda;Adult;Globex");

        Assert.Equal(
            companies,
            ListAttendees().ToDictionary(ticket => ticket.Id, ticket => ticket.ReadHolder().Company)
        );
    }

    [Fact]
    public void Reimport_AfterAReplacedTicketChangedItsType_IsUnchanged()
    {
        const string Later = "Name;Ticket type\nAda;Adult\nAda;Child";
        Import("Name;Ticket type\nAda;Child");
        _event.Tickets.Replace(Assert.Single(ListTicketIds()));
        Import("Name;Ticket type\nAda;Adult");
        Import(Later, "answers=repeated:separate");

        Assert.Equal("2 unchanged, line 3 row_repeated", Import(Later));
    }

    [Fact]
    public void Reimport_HigherQuantityAfterATransfer_AddsAllFurtherTickets()
    {
        Import("Name;Email;Qty\nAda;a@example.org;1");
        _event.Tickets.Transfer(Assert.Single(ListTicketIds()), new(Name: "Ed Wirt", Email: "ed@example.org"));

        Import("Name;Email;Qty\nAda;a@example.org;3");

        Assert.Equal(["Ada", "Ada", "Ed Wirt"], ListAttendees().Select(ticket => ticket.Name));
    }

    [Fact]
    public void Reimport_SkippedRepetitionOfAnAttendeeWithTwoOrders_IsAnOpenQuestion()
    {
        const string Rows = "Name;Order code\nAda;A1\nAda;A1\nAda;B2";
        Import(Rows, "answers=repeated:skip");

        Assert.Equal("repeated", Assert.Single(ListOpenQuestions(Rows, "suggestions=true")).Id);
    }

    [Fact]
    public void Reimport_BesideATicketWithoutAType_IsUnchanged()
    {
        const string Later = "Name;Qty;Ticket type\nAda;2;Adult";
        Import("Name;Ticket type\nAda;Child\nAda;\nAda;Adult");
        Import(Later);

        Assert.Equal("2 unchanged", Import(Later));
    }

    [Fact]
    public void Reimport_RowWhoseTicketGoesToARowWithoutAnAddress_Warns()
    {
        Import("Name;Email\nAda;a@example.org");
        Import("Name\nAda");

        Assert.Equal("1 new, 1 updated, line 2 namesake", Import("Name;Email\nAda;a@example.org\nAda;"));
    }

    [Fact]
    public void Reimport_PaidAndUnpaidRowOfOneAttendee_DoNotSwapTheirTickets()
    {
        const string Header = "Name;Email;Ticket type;Status;Qty\n";
        const string Later = Header + "Ada;a@example.org;Adult;paid;1\nAda;a@example.org;Child;unpaid;1";
        Import(Header + "Ada;a@example.org;Adult;paid;3");
        Import("Name\nAda");
        Import(Later);

        Assert.Equal("3 unchanged, line 3 on_hold_blocked, line 2 cancelled_blocked", Import(Later));
    }

    [Fact]
    public void Reimport_FormerHoldersWithheldBarcode_AddsNoTicket()
    {
        const string Later = $"Name;Barcode\nAda;{FirstBarcode}";
        Import("Name\nAda");
        _event.Tickets.Transfer(Assert.Single(ListTicketIds()), new(Name: "Ed Wirt", Email: "ed@example.org"));
        Import(Later);

        Assert.Equal("1 unchanged, line 2 change_kept, line 2 barcode_lost", Import(Later));
    }

    [Fact]
    public void Import_NumberedTicketBesideOneWithoutANumber_Warns()
    {
        Import($"Name;Order code;Barcode\nAda;A1;{FirstBarcode}");

        Assert.Equal("1 new, line 2 namesake", Import("Name;Order code;Ticket number\nAda;A1;T-1"));
    }
}
