using Actors.Importing;
using ClosedXML.Excel;
using static Actors.Tallying.Tests.Rules.ImportedFields;

namespace Actors.Tallying.Tests.Rules;

// Barcodes of other ticket shops in imported files.
public sealed partial class ImportPlannerTests
{
    private const string FirstBarcode = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string SecondBarcode = "yyt6w9ykuea4n5zaapy648y2dcfg8weq";
    private const string ThirdBarcode = "xx8a3p67jepqtbt9evz766bfggzhfaqh";

    [Theory]
    [InlineData("Secret")]
    [InlineData("Ticket secret")]
    [InlineData("Secret du billet")]
    [InlineData("Ticket-Secret")]
    [InlineData("Barcode #")]
    [InlineData("Barcode number")]
    [InlineData("Code-barres")]
    [InlineData("Numéro de code-barres")]
    [InlineData("Code barre")]
    [InlineData("Strichcode")]
    [InlineData("Public ID")]
    [InlineData("QR-Code")]
    [InlineData("Code QR")]
    public void Header_OfABarcodeColumn_IsNotMappedToTheTicketNumber(string header)
    {
        var sheet = new Sheet("CSV", [new SheetRow(1, ["Name", header]), new SheetRow(2, ["Ada", FirstBarcode])]);

        var table = ImportTable.FromBestSheet([sheet], AttendeeFields.All);

        var columns = table.Columns.ToDictionary(column => column.Key.Name, column => column.Value);
        Assert.Equal((2, 0), (columns["barcode"], columns["reference"]));
    }

    [Theory]
    [InlineData("aBc-d/E+f=", "ABC-D/E+F=")]
    [InlineData("AB  12\u001d34", "AB 12 34")]
    [InlineData("00012345", "12345")]
    public void Import_Barcode_IsKeptExactly(string barcode, string similar)
    {
        Assert.Equal("1 new", Import($"Name;Barcode\nAda; {barcode} "));

        Assert.NotNull(FindBarcodeOwner(barcode));
        Assert.Null(FindBarcodeOwner(similar));
    }

    [Fact]
    public void Preview_WithBadBarcodes_ReportsEachRow()
    {
        Import($"Name;Ticket #;Barcode\nAda;1;{FirstBarcode}");

        var summary = Import(
            $"""
            Name;Ticket #;Barcode
            Bob;2;{FirstBarcode}
            Cy;3;{SecondBarcode}
            Di;4;{SecondBarcode}
            Ed;5;1.23E+12
            Flo;6;#NAME?
            Gus;7;123
            ;8;
            Hal;9;AC1:1234
            """,
            "preview=true"
        );

        Assert.Equal(
            "1 new, 7 refused, line 2 barcode_taken, line 4 duplicate, line 5 number_rounded, "
                + "line 6 barcode_invalid, line 7 barcode_invalid, line 8 name_missing, line 9 barcode_invalid",
            summary
        );
    }

    [Theory]
    [InlineData(FirstBarcode, "1 new, 1 cancelled, line 2 barcode_status_conflict")]
    [InlineData(SecondBarcode, "1 new, 1 cancelled")]
    public void Import_CancelledAndValidRow_WarnsOnlyIfTheBarcodeIsTheSame(string reissued, string summary)
    {
        var file = $"Name;Secret;Status\nAda;{FirstBarcode};canceled\nAda;{reissued};paid";

        Assert.Equal(summary, Import(file));
    }

    [Fact]
    public void Import_WorkbookWithANumberOfMoreThan15Digits_RefusesTheBarcode()
    {
        using var book = new XLWorkbook();
        var sheet = book.AddWorksheet("Tickets");
        sheet.Cell("A1").Value = "Barcode";
        sheet.Cell("A2").Value = 91000001234500001d;
        sheet.Cell("A3").Value = 123456789012345d;
        using var file = new MemoryStream();
        book.SaveAs(file);

        var summary = Import(file.ToArray(), "");

        Assert.Equal("1 new, 1 refused, line 2 number_rounded", summary);
        Assert.NotNull(FindBarcodeOwner("123456789012345"));
    }

    [Fact]
    public void Import_SeveralBarcodesOfOneBuyer_AreDifferentTickets()
    {
        const string Two = $"Name;Email;Secret\nAda;a@example.org;{FirstBarcode}\nAda;a@example.org;{SecondBarcode}";

        Assert.Equal("2 new", Import(Two));
        Assert.Equal("1 new, 2 unchanged", Import($"{Two}\nAda;a@example.org;{ThirdBarcode}"));
    }

    [Fact]
    public void Import_OnlyABuyersSecondPurchase_KeepsTheFirstBarcode()
    {
        Import($"Name;Email;Secret\nAda;a@example.org;{FirstBarcode}");

        var summary = Import($"Name;Email;Secret\nAda;a@example.org;{SecondBarcode}");

        Assert.StartsWith("1 new", summary, StringComparison.Ordinal);
        Assert.NotNull(FindBarcodeOwner(FirstBarcode));
    }

    [Fact]
    public void Import_AShortBarcodeThatEqualsAnotherAttendeesNumber_IsANewTicket()
    {
        Import("Name;Ticket #\nAlice;1001");

        Assert.StartsWith("1 new", Import("Name;Barcode\nBob;1001"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Ada;17", "00012345", "12345", "1 unchanged, line 2 barcode_zeros_lost")]
    [InlineData(";", "0001234567890", "1234567890", "1 unchanged, line 2 barcode_zeros_lost")]
    [InlineData("Ada;17", "1234567890123", "1.23457E+12", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "1234567890123", "1,23457E12", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "1234567890123", "1234570000000", "1 refused, line 2 number_rounded")]
    [InlineData("Ada;17", "123456789012345678", "123456789012345000", "1 refused, line 2 number_rounded")]
    public void Reimport_WithABarcodeDamagedByASpreadsheet_KeepsTheWorkingOne(
        string attendee,
        string barcode,
        string damaged,
        string summary
    )
    {
        Import($"Name;Ticket #;Barcode\n{attendee};{barcode}");

        Assert.Equal(summary, Import($"Name;Ticket #;Barcode\n{attendee};{damaged}"));

        Assert.Equal(Assert.Single(ListAttendees()).Id, FindBarcodeOwner(barcode));
        Assert.Null(FindBarcodeOwner(damaged));
    }

    [Theory]
    [InlineData("Bob;12345", "1 new")]
    [InlineData("Ada;12345\nAda;0012345", "1 new, 1 unchanged")]
    public void Import_AnotherTicketsBarcodeWithoutLeadingZeros_IsANewTicket(string rows, string summary)
    {
        Import("Name;Barcode\nAda;0012345");

        Assert.Equal(summary, Import($"Name;Barcode\n{rows}"));
    }

    [Theory]
    [InlineData("Attendee name;Secret;Paid;Blocked", "Yes", "No")]
    [InlineData("Nom du participant;Secret;Payé;Bloqué", "Oui", "Non")]
    [InlineData("Name Teilnehmer*in;Secret;Bezahlt;Gesperrt", "Ja", "Nein")]
    public void Import_UnpaidAndBlockedTickets_AreLeftOutUntilTheyAreValid(string header, string yes, string no)
    {
        var summary = Import($"{header}\nAda;{FirstBarcode};{no};\nBob;{SecondBarcode};{yes};{yes}");

        Assert.Equal("2 cancelled, line 2 on_hold, line 3 on_hold", summary);
        Assert.Empty(ListAttendees());
        Assert.Equal("1 new", Import($"{header}\nAda;{FirstBarcode};{yes};"));
    }

    [Fact]
    public void Reimport_OfATicketThatIsNowOnHold_BlocksItWithoutRevokingIt()
    {
        const string Row = $"Name;Secret;Blocked\nAda;{FirstBarcode};";
        Import(Row);

        Assert.Equal("1 blocked, line 2 on_hold_blocked", Import($"{Row}Yes", "revoke=true"));
        Assert.Equal("1 unchanged, line 2 on_hold_blocked", Import($"{Row}Yes"));
        Assert.Equal("1 updated, line 2 unblocked", Import(Row));
        Assert.False(Assert.Single(ListAttendees()).Blocked);
    }

    [Fact]
    public void Reimport_WithTheBuyersBarcodeInARefusedOrCancelledRow_LeavesTheOtherTicketAlone()
    {
        const string Header = "Name;Secret;Status;Valid until";
        Import($"{Header}\nAda;{FirstBarcode}");

        Assert.Equal("1 cancelled", Import($"{Header}\nAda;{SecondBarcode};refunded", "revoke=true"));
        Assert.Equal(
            "1 new, 1 refused, line 2 date_invalid, line 3 namesake",
            Import($"{Header}\nAda;{FirstBarcode};;soon\nAda;{ThirdBarcode}")
        );
        Assert.Equal(2, ListAttendees().Length);
    }

    [Theory]
    [InlineData("", "1 unchanged, line 2 barcode_lost")]
    [InlineData("columns=barcode:0,reference:2", "1 updated, line 2 barcode_lost")]
    public void Reimport_OfATicketReplacedAsLost_DoesNotReviveItsBarcode(string firstQuery, string summary)
    {
        const string Original = $"Name;Secret\nAda;{FirstBarcode}";
        Import(Original, firstQuery);
        var lost = Assert.Single(ListAttendees()).Id;
        _event.Tickets.Replace(lost);

        Assert.Equal(summary, Import(Original));
        Assert.Equal("1 unchanged, line 2 barcode_lost", Import(Original));
        var replacement = Assert.Single(ListAttendees());
        Assert.Null(replacement.Barcodes);

        // A barcode that the shop issues later is valid.
        Import($"Name;Secret\nAda;{SecondBarcode}");
        Assert.Equal(replacement.Id, FindBarcodeOwner(SecondBarcode));
    }

    [Fact]
    public void Reimport_OfTicketsWithTheBarcodeAsTicketNumber_MovesItToTheBarcode()
    {
        const string Export = $"""
            Name;Secret;Link
            Ada;{FirstBarcode};https://shop.example/t/{FirstBarcode}
            Ada;{SecondBarcode};https://shop.example/t/{SecondBarcode}
            """;
        Import(Export, "columns=barcode:0,reference:2&keep=3");
        var before = ListAttendees().Single(holder => holder.Reference == FirstBarcode);

        Assert.Equal("2 updated", Import(Export));

        Assert.Equal(["Ada", "Ada"], ListAttendees().Select(JoinFieldValues));
        Assert.Equal(before.Id, FindBarcodeOwner(FirstBarcode));
        Assert.Equal("2 unchanged", Import(Export));
    }

    [Fact]
    public void Import_ShortBarcode_IsRemovedFromCodesButNotFromPhrases()
    {
        var summary = Import("Name;Barcode;Ticket #;Category\nAda;2027;T-002027;Pass 2027");

        Assert.Equal("1 new, line 2 barcode_in_cell", summary);
        Assert.Equal("Ada|Pass 2027", JoinFieldValues(Assert.Single(ListAttendees())));
    }
}
