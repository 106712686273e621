using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests corrected versions of a list. In these files, a vertical bar separates the lines.</summary>
public sealed class ImportCorrectionTests
{
    private const string Family = "Name;Email|Ada Veld;home@example.org|Tom Veld;home@example.org";
    private const string Numbered = "Ticket number;Name;Email|1002;Bo Kern;bo@example.org|1001;Ada Veld;a@example.org";
    private const string Listed = "Ticket number;Name;Email|1002;Bo Kern;bo@example.org|";
    private const string Paid = "Name;Status|Ada Veld;Paid";
    private const string Cancelled = "Name;Status|Ada Veld;Cancelled";
    private const string Barcode = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string OldBarcode = "yyt6w9ykuea4n5zaapy648y2dcfg8weq";
    private const string NewBarcode = "xx8a3p67jepqtbt9evz766bfggzhfaqh";

    private readonly SimulatedEvent _event = new();

    private List<CertificateInfo> Tickets => _event.Tickets.List().FindAll(ticket => !ticket.Revoked);

    private CertificateInfo Ticket => Assert.Single(Tickets);

    [Theory]
    [InlineData(Family, "Name;Email|Ada Veld;new@example.net|Tom Veld;new@example.net")]
    [InlineData(Family, "Name;Email|Ada Veld;ada@example.net|Tom Veld;home@example.org")]
    [InlineData(Family, "Name;Email|Ada Velt;new@example.net|Tom Veld;new@example.net")]
    [InlineData(Family, "Name;Email|Ada Velt;home@example.org|Tom Velt;home@example.org")]
    [InlineData(
        "Name;Email|Ada Veld;a@example.org|Tom Veld;t@example.org",
        "Name;Email|Ada Veld;t@example.org|Tom Veld;a@example.org"
    )]
    [InlineData(
        "Name;Buyer email|Ada Veld;a@example.org|Tom Veld;a@example.org",
        "Name;Buyer email|Ada Veld;new@example.net|Tom Veld;new@example.net"
    )]
    [InlineData(
        "Buyer name;Buyer email|Jo Falk;a@example.org|Jo Falk;a@example.org",
        "Buyer name;Buyer email|Jo Falk;new@example.net|Jo Falk;new@example.net"
    )]
    [InlineData(
        "Buyer email;Ticket type|jo@exmaple.org;Day|jo@exmaple.org;Day",
        "Buyer email;Ticket type|jo@example.org;Day|jo@example.org;Day"
    )]
    [InlineData("Name;Email;Qty|Ada Veld;a@example.org;3", "Name;Email;Qty|Ada Veld;new@example.net;3")]
    [InlineData("Name;Email;Qty|Ada Veld;a@example.org;3", "Name;Email;Qty|Ada Veld;;3")]
    [InlineData("Name;Ticket number|Ada Veld;T-1|Bo Kern;T-2", "Name;Ticket number|Ada Veld;T-7|Bo Kern;T-2")]
    [InlineData("Name;Order code|Ada Veld;A1|Bo Kern;B2", "Name;Order code|Ada Veld;A7|Bo Kern;B2")]
    [InlineData(Numbered, $"{Listed}1010;Ada Velt;a@example.org")]
    [InlineData(Numbered, $"{Listed}1010;Ada Veld;a@example.net")]
    [InlineData(Numbered, "Ticket number;Name;Email|T-1002;Bo Kern;bo@example.org|T-1001;Ada Veld;a@example.org")]
    [InlineData("Name|Mia Roux|Bo Kern", "Name|Mia Claire Roux|Bo Kern")]
    [InlineData("Name|Mia Claire Roux|Bo Kern", "Name|Mia Roux|Bo Kern")]
    [InlineData("Name|Mia Roux|Bo Kern", "Name|Mia Roux-Keller|Bo Kern")]
    [InlineData("Name|Katharina Schmitt|Bo Kern", "Name|Catharina Schmidt|Bo Kern")]
    public void Reimport_RowThatMayBeACorrection_AsksAndSuggestsTheSameTicket(string first, string second)
    {
        Import(first);
        var ids = Tickets.ConvertAll(ticket => ticket.Id);
        Assert.Contains(Plan(second, acceptsSuggestions: false).Questions, question => IsOpenAboutPerson(question));

        var plan = Import(second);

        Assert.Equal(ids.Order(), Tickets.Select(ticket => ticket.Id).Order());
        Assert.All(plan.Rows, row => Assert.Equal(row.Key, PersonKey.From(_event.Tickets[row.CertificateId])));
        Assert.All(Import(second).Rows, row => Assert.Equal(ImportOutcome.Unchanged, row.Result.Outcome));

        static bool IsOpenAboutPerson(ImportQuestion question) =>
            question is { Answer: null, Id: "corrections" or "changed-numbers" };
    }

    [Theory]
    [InlineData("Ticket number;Name;Email|1010;Ada Veld;a@example.org", "separate", 3)]
    [InlineData("Ticket number;Name;Email|1010;Ada Velt;a@example.org", "separate", 3)]
    [InlineData($"{Listed}1010;Ada Veld;veld@example.net", "separate", 3)]
    [InlineData($"{Listed}1010;Ada Roy;a@example.org", "separate", 3)]
    [InlineData("Ticket number;Name;Email|7;Bo Kern;bo@example.org|8;Ada Veld;a@example.org", null, 4)]
    public void Import_RowThatMayBeAFurtherPurchase_AsksAndDoesNotSuggestMerging(
        string file,
        string? suggestion,
        int countIfSeparate
    )
    {
        Import(Numbered);

        var question = Assert.Single(Plan(file, acceptsSuggestions: false).Questions, asked =>
            asked.Id == "further-tickets"
        );
        Assert.Equal(suggestion, question.Suggestion);

        Import(file, ("further-tickets", "same"));
        Assert.Equal(2, Tickets.Count);
        _event.Undo();
        Import(file, ("further-tickets", "separate"));
        Assert.Equal(countIfSeparate, Tickets.Count);
        Assert.Empty(Plan(file).Questions);
    }

    [Theory]
    [InlineData(Numbered, "Ticket number;Name;Email|1010;Eva Blanc;eva@example.org")]
    [InlineData(Numbered, "Ticket number;Name;Email|1010;Ada Veld;veld@example.net")]
    [InlineData(Numbered, $"{Numbered}|1010;Ada Veld;a@example.org")]
    [InlineData("Name|Mia Roux|Bo Kern", "Name|Mia Blanc|Leo Roux|Bo Kern")]
    public void Import_RowThatCorrectsNoMissingTicket_AsksNothing(string first, string second)
    {
        Import(first);

        Assert.Empty(Plan(second).Questions);
    }

    [Fact]
    public void Reimport_BarcodeCorrectedAndChangedBack_StaysOnItsTicket()
    {
        const string Rows = $"Barcode;Name|{Barcode};Bo Kern|";
        Import($"{Rows}ABCDEF1234567890;Ada Veld");

        foreach (var barcode in new[] { "ABCDEF1234567809", "ABCDEF1234567890" })
        {
            var plan = Import($"{Rows}{barcode};Ada Veld");

            Assert.Equal("changed-numbers", Assert.Single(plan.Questions).Id);
            var own = Assert.Single(Tickets, ticket => ticket.Name == "Ada Veld");
            Assert.Equal(SimulatedEvent.Secret.HashBarcode(barcode), Assert.Single(own.Barcodes!));
        }
    }

    [Theory]
    [InlineData("Order code", "A1", "A1")]
    [InlineData("Order code;Name", "A1;Ada Veld", "A1;Ada Veld")]
    [InlineData("Order code;Ticket number", "A1;T-1", "A1;T-9")]
    [InlineData("Order code;Name;Ticket number", "A1;Ada Veld;T-1", "A1;Ada Veld;T-9")]
    public void Reimport_ReissuedTicket_ReplacesItsBarcode(string headers, string before, string after)
    {
        var rows = $"Barcode;{headers}|{Barcode};B2|";
        Import($"{rows}{OldBarcode};{before}");
        var id = FindBarcodeOwner(OldBarcode);

        var plan = Import($"{rows}{NewBarcode};{after}");

        Assert.Equal("changed-numbers", Assert.Single(plan.Questions).Id);
        Assert.Equal((2, id), (Tickets.Count, FindBarcodeOwner(NewBarcode)));
        Assert.Null(FindBarcodeOwner(OldBarcode));
    }

    [Theory]
    [InlineData(";", ";")]
    [InlineData(";", "Ada Veld;")]
    [InlineData("Ada Veld;", ";")]
    [InlineData("Ada Veld;ada@example.org", "Ada Veld;ada@example.org")]
    [InlineData("Ada Veld;ada@example.org", "Ada Veld;veld@example.net")]
    public void Import_OnlyANewBarcodeOfABooking_AsksWithoutASuggestion(string before, string after)
    {
        const string Header = "Barcode;Order code;Name;Email|";
        var file = $"{Header}{NewBarcode};A1;{after}";
        Import($"{Header}{Barcode};B2;Bo Kern|{OldBarcode};A1;{before}");
        var id = FindBarcodeOwner(OldBarcode);

        Assert.Equal("further-tickets", Assert.Single(Plan(file).Questions, asked => asked.Answer is null).Id);

        Import(file, ("further-tickets", "same"));
        Assert.Equal((2, id), (Tickets.Count, FindBarcodeOwner(NewBarcode)));
        Assert.Null(FindBarcodeOwner(OldBarcode));
        _event.Undo();
        Import(file, ("further-tickets", "separate"));
        Assert.Equal((3, id), (Tickets.Count, FindBarcodeOwner(OldBarcode)));
    }

    [Theory]
    [InlineData("A1;;Adult|A1;;Adult", "A1;;Adult")]
    [InlineData("A1;;Adult|A1;;Adult", "A1;Eva Blanc;Adult")]
    [InlineData("A1;Ada Veld;Adult|A1;Tom Veld;Adult", "A1;;Adult")]
    [InlineData("A1;Ada Veld;Adult|A1;Ada Veld;Adult", "A1;Ada Veld;Adult")]
    [InlineData("A1;;Adult|B2;;Child", "A1;;Child")]
    [InlineData("A1;Ada Veld;Adult|B2;;Adult", "A1;;Adult")]
    public void Import_OnlyAFurtherRowOfABooking_AsksAndCanAddATicket(string rows, string further)
    {
        const string Header = "Order code;Name;Ticket type|";
        Import(Header + rows);
        var before = Tickets.ConvertAll(ticket => (ticket.Id, ticket.NameOrEmpty, ticket.Type));

        var question = Assert.Single(Plan(Header + further).Questions, asked => asked.Answer is null);
        Assert.Equal("partial-bookings", question.Id);

        Import(Header + further, ("partial-bookings", "same"));
        Assert.Equal(2, Tickets.Count);
        _event.Undo();
        Import(Header + further, ("partial-bookings", "separate"));
        Assert.Equal(3, Tickets.Count);
        Assert.Empty(before.Except(Tickets.Select(ticket => (ticket.Id, ticket.NameOrEmpty, ticket.Type))));

        var repetition = Import(Header + further, ("partial-bookings", "separate"));
        Assert.Equal(ImportOutcome.Unchanged, Assert.Single(repetition.Rows).Result.Outcome);

        var whole = Import($"{Header}{rows}|{further}");
        Assert.All(whole.Rows, row => Assert.Equal(ImportOutcome.Unchanged, row.Result.Outcome));
    }

    [Fact]
    public void Import_OnlyAQuantityOfAnotherTypeForABooking_CanAddItsTicketsOnce()
    {
        const string Header = "Order code;Qty;Ticket type|";
        Import($"{Header}A1;2;Adult|B2;1;Child");

        Import($"{Header}A1;1;Child", ("partial-bookings", "separate"));
        Import($"{Header}A1;1;Child", ("partial-bookings", "separate"));

        Assert.Equal([2, 2], Tickets.GroupBy(ticket => ticket.Type).Select(same => same.Count()));
        Assert.DoesNotContain(Tickets, ticket => ticket.Blocked);
    }

    [Theory]
    [InlineData("A1;Ada Veld")]
    [InlineData("B2;|B2;")]
    [InlineData("A1;Ada Veld|A1;Tom Veld|B2;")]
    [InlineData("A1;Ada Veld|A1;Tom Veld|B2;Eva Blanc|B2;")]
    public void Reimport_NamedRowOrWholeBookingOrMostOfTheList_AsksNothingAndAddsNoTicket(string rows)
    {
        Import("Order code;Name|A1;Ada Veld|A1;Tom Veld|B2;|B2;");

        Assert.Empty(Import($"Order code;Name|{rows}").Questions);

        Assert.Equal(4, Tickets.Count);
    }

    [Fact]
    public void Reimport_NumbersGainAPrefix_EachTicketOfAnAttendeeKeepsItsNumber()
    {
        var before = Import("Ticket number;Name|9;Ada Veld|10;Ada Veld");

        var after = Import("Ticket number;Name|T-9;Ada Veld|T-10;Ada Veld");

        Assert.Equal(before.Rows.Select(row => row.CertificateId), after.Rows.Select(row => row.CertificateId));
    }

    [Fact]
    public void Import_NamesakeInAnotherList_HasNoSuggestion()
    {
        const string Other = "Name;Email|Ada Veld;ada@example.net|Eva Blanc;eva@example.net";
        Import(Family);

        Assert.Equal(
            "possible-corrections",
            Assert.Single(Plan(Other).Questions, question => question.Answer is null).Id
        );
        Import(Other, ("possible-corrections", "separate"));

        Assert.Equal(4, Tickets.Count);
        Assert.Empty(Plan(Other).Questions);
    }

    [Fact]
    public void Reimport_AddressAndQuantityCorrectedTogether_BlocksTheSpareTicketUntilItIsNeeded()
    {
        Import("Name;Email;Qty|Ada Veld;old@example.org;3");

        Import("Name;Email;Qty|Ada Veld;new@example.net;1");
        Assert.Equal("new@example.net", Assert.Single(Tickets, ticket => !ticket.Blocked).Booking?.BuyerEmail);
        Import("Name;Email;Qty|Ada Veld;new@example.net;3");

        Assert.Equal(3, Tickets.Count);
        Assert.All(Tickets, ticket => Assert.Equal((false, "new@example.net"), (ticket.Blocked, ticket.Email)));
    }

    [Fact]
    public void Reimport_WithoutTheStatusColumn_LiftsTheImportsBlockOnlyOnRequest()
    {
        Import(Paid);
        Import(Cancelled);

        Assert.Equal("Unchanged still_blocked", Describe(Import("Name|Ada Veld")));
        Assert.Equal("Updated unblocked", Describe(Import("Name|Ada Veld", ("own-blocks", "unblock"))));
    }

    [Theory]
    [InlineData(Paid)]
    [InlineData("Name;Cancelled|Ada Veld;")]
    public void Reimport_RowIsValidAgain_LiftsTheImportsBlock_AndAnUndoPutsItBack(string file)
    {
        Import(Paid);
        Import(Cancelled);
        _event.Tickets.Change(Ticket.Id, new(Note: "Asked for a refund"));
        _event.Tickets.Replace(Ticket.Id);

        Assert.Equal("Updated unblocked", Describe(Import(file)));
        Assert.False(Ticket.Blocked);

        Assert.Equal([UndoOutcome.Restored], _event.Undo());
        Assert.Equal((true, BlockOrigin.Import), (Ticket.Blocked, Ticket.BlockedBy));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Reimport_BlockThatStaffHaveSetToo_Stays(bool isStaffFirst)
    {
        Import(Paid);
        if (isStaffFirst)
        {
            _event.Tickets.Change(Ticket.Id, new(Blocked: true));
            Import(Cancelled);
        }
        else
        {
            Import(Cancelled);
            _event.Tickets.Change(Ticket.Id, new(Blocked: true));
        }

        Assert.Equal("Unchanged still_blocked", Describe(Import(Paid)));
    }

    [Fact]
    public void Reimport_BlockOfUnknownOrigin_AsksAndSuggestsKeepingIt()
    {
        Import(Paid);
        _event.Tickets.Change(Ticket.Id, new(Blocked: true, BlockedBy: BlockOrigin.Unknown));

        Assert.Contains(Plan(Paid, acceptsSuggestions: false).Questions, question =>
            question is { Id: "unknown-blocks", Answer: null }
        );
        Assert.Equal("Unchanged still_blocked", Describe(Import(Paid)));
        Assert.Equal("Updated unblocked", Describe(Import(Paid, ("unknown-blocks", "unblock"))));
    }

    [Theory]
    [InlineData(Paid)]
    [InlineData("Name;Status|Ada Velt;Paid")]
    public void Reimport_RowOfARevokedTicket_IsRefusedWithTheReason(string file)
    {
        Import(Paid);
        _event.Tickets.Revoke(Ticket.Id);

        Assert.Equal("Refused certificate_revoked", Describe(Import(file)));
    }

    [Theory]
    [InlineData("Email", "ada@example.org")]
    [InlineData("Company", "ACME")]
    [InlineData("Latin name", "Ada V")]
    [InlineData("Ticket type", "Crew")]
    [InlineData("Valid until", "2090-06-01")]
    [InlineData("Order code", "A1")]
    [InlineData("Buyer name", "Jo Falk")]
    [InlineData("Buyer email", "jo@example.org")]
    [InlineData("Barcode", Barcode)]
    public void Reimport_EmptiedCell_ClearsTheImportedValue_ButAMissingColumnDoesNot(string header, string value)
    {
        var filled = $"Ticket number;Name;{header}|T-1;Ada Veld;{value}";
        var emptied = $"Ticket number;Name;{header}|T-1;Ada Veld;";
        Import(emptied);
        var blank = DescribeTicket();
        Import(filled);
        var full = DescribeTicket();
        Assert.NotEqual(blank, full);

        Assert.Single(Import(emptied).Rows, row => !row.Result.Changes.IsEmpty);
        Assert.Equal(blank, DescribeTicket());

        _event.Undo();
        Import("Ticket number;Name|T-1;Ada Veld");
        Assert.Equal(full, DescribeTicket());
    }

    [Fact]
    public void Reimport_EmptiedNameAndNumber_AreCleared()
    {
        const string Rows = $"Barcode;Name;Ticket number|{Barcode};";
        Import($"{Rows}Ada Veld;T-1");

        var row = Assert.Single(Import($"{Rows};").Rows);

        Assert.Equal("renamed", Assert.Single(row.Result.Warnings).Code);
        Assert.Empty(Ticket.Data.Concat(Ticket.Metadata));
    }

    [Fact]
    public void Import_EmptyColumnOfAddresses_DoesNotHideThoseOfTheParents()
    {
        Import("Name;Email;Parent email|Ada Veld;;home@example.org");

        Assert.Equal("home@example.org", Ticket.Email);
    }

    [Fact]
    public void Reimport_EmptyCellsThatStaffHaveFilled_KeepsThemWithoutAnOpenQuestion()
    {
        const string Rows = "Ticket number;Name;Email;Ticket type|T-1;Ada Veld;;";
        Import(Rows);
        _event.Tickets.Change(Ticket.Id, new(Email: "desk@example.org", Type: "vip"));

        Assert.DoesNotContain(Plan(Rows, acceptsSuggestions: false).Questions, question => question.Answer is null);
        Assert.Equal("Unchanged change_kept", Describe(Import(Rows)));
    }

    [Fact]
    public void Import_EmptyCellOverAValueOfUnknownOrigin_Asks()
    {
        const string Rows = "Ticket number;Name;Email|T-1;Ada Veld;";
        var fields = new TicketFields(
            [new("name", "Ada Veld")],
            [new("reference", "T-1"), new("email", "a@example.org")]
        );
        _event.Tickets.Issue(Guid.NewGuid(), new(Fields: fields));

        Assert.Equal("differences", Assert.Single(Plan(Rows, acceptsSuggestions: false).Questions).Id);
        Import(Rows, ("differences", "file"));

        Assert.Empty(Ticket.Email);
    }

    [Fact]
    public void Reimport_InvalidAddress_IsNoEmptyCell()
    {
        Import("Ticket number;Name;Email|T-1;Ada Veld;ada@example.org");

        Import("Ticket number;Name;Email|T-1;Ada Veld;ada at home");

        Assert.Equal("ada@example.org", Ticket.Email);
    }

    [Theory]
    [InlineData("Last day;Entries left")]
    [InlineData("Dernier jour;Entrées restantes")]
    public void Import_OwnExportWithTheColumnsOfPasses_ChangesTheLastDayButNotTheBalance(string headers)
    {
        Import("Name;Valid until|Ada Veld;2090-06-01");

        var plan = Import($"Name;uuid;{headers}|Ada Veld;{Ticket.Id};2091-01-31;4");

        Assert.Equal("Updated balance_kept", Describe(plan));
        Assert.Equal(2091, Ticket.ValidityEnd?.Year);
    }

    private static string Describe(ImportPlan plan)
    {
        var row = Assert.Single(plan.Rows).Result;
        var problems = row.Warnings.Prepend(row.Problem).OfType<ImportProblem>();
        return string.Join(' ', problems.Select(problem => problem.Code).Prepend($"{row.Outcome}"));
    }

    private static ImportTable CreateTable(string file) =>
        SimulatedEvent.CreateTable(file.Split('|').Select(line => line.Split(';')));

    private Guid? FindBarcodeOwner(string barcode) =>
        Tickets.Find(ticket => ticket.Barcodes?.Contains(SimulatedEvent.Secret.HashBarcode(barcode)) is true)?.Id;

    private string DescribeTicket() =>
        ColumnTypes.ToJson(
            new
            {
                Content = Ticket.GetContent(),
                Ticket.Type,
                Ticket.Booking,
                Ticket.Barcodes,
            }
        );

    private ImportPlan Plan(string file, bool acceptsSuggestions = true) =>
        _event.Plan(CreateTable(file) with { AcceptsSuggestions = acceptsSuggestions });

    private ImportPlan Import(string file, params (string Id, string Answer)[] answers)
    {
        var given = answers.ToImmutableDictionary(pair => pair.Id, pair => pair.Answer, StringComparer.Ordinal);
        var plan = _event.Plan(CreateTable(file) with { Answers = given });
        _event.Apply(plan);
        return plan;
    }
}
