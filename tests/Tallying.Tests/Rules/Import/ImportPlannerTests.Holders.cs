using static Actors.Tallying.Tests.Rules.ImportedFields;

namespace Actors.Tallying.Tests.Rules;

public sealed partial class ImportPlannerTests
{
    private const string TicketHeader = "Ticket number,Name,Email,Barcode";

    [Fact]
    public void Import_HolderUnderAClientsKeys_IsMatchedAndRenamed()
    {
        AddByHand(
            data: [new("given_name", "Ann"), new("family_name", "Lee")],
            metadata: [new("courriel", "ann@example.org"), new("reference", "7")]
        );

        Assert.Equal("1 unchanged", Import("Name;Email\nAnn Lee;ann@example.org"));
        Import("Name;Email;Ticket #\nAnn King;ann@example.org;7");

        Assert.Equal("Ann King|ann@example.org|7", JoinFieldValues(Assert.Single(ListAttendees())));
    }

    [Theory]
    [InlineData("Name;Courriel\nAnn Lee;ann@example.org", "columns=email:0,buyerEmail:0")]
    [InlineData("Name;Courriel;Buyer email\nAnn Lee;ann@example.org;bo@example.org", "columns=email:0")]
    [InlineData("Name;Courriel;Buyer email\n;ann@example.org;bo@example.org", "columns=email:0")]
    public void Reimport_HolderWithTheAddressInAKeptColumn_IsUnchanged(string file, string columns)
    {
        Import(file, $"{columns}&keep=2");

        Assert.Equal("1 unchanged", Import(file, $"{columns}&keep=2"));
        Assert.Equal("ann@example.org", Assert.Single(ListAttendees()).Recipient);
    }

    [Fact]
    public void Import_OfTheFileFromBeforeATransfer_AsksAndSuggestsLeavingTheTicketAlone()
    {
        const string OldFile = $"{TicketHeader}\nT-1,Ada Veld,ada@example.org";
        ImportAsAnswered(OldFile);
        ImportAsAnswered($"{TicketHeader}\nT-1,Bo Kern,bo@example.org");

        var open = ListOpenQuestions(OldFile, query: "");

        Assert.NotEmpty(open);
        Assert.Equal("1 skipped, line 2 other_holder", ImportAsAnswered(OldFile, "suggestions=true"));
    }

    [Fact]
    public void Import_CorrectedSpelling_KeepsTheCodeWithoutAQuestion()
    {
        ImportAsAnswered($"{TicketHeader}\nT-1,Ada Veld,ada@example.org,");
        var ada = Assert.Single(ListTicketIds());

        Assert.Equal("1 updated, line 2 renamed", ImportAsAnswered($"{TicketHeader}\nT-1,Ada Velt,ada@example.org"));

        Assert.Equal([$"{ada} Ada Velt"], ListAttendees().Select(ticket => $"{ticket.Id} {ticket.Name}"));
    }

    [Theory]
    [InlineData("separate", 2)]
    [InlineData("same", 1)]
    public void Import_OfABuyerWithTheNameOfAnAttendeeAddedByHand_Asks(string choice, int attendees)
    {
        const string File = $"{TicketHeader}\n,Ada Veld,,{FirstBarcode}";
        AddByHand(data: [new("name", "Ada Veld")], metadata: []);

        var open = ListOpenQuestions(File, query: "");
        Assert.NotEmpty(open);
        ImportAsAnswered(File, $"answers=namesakes:{choice}");

        Assert.Equal("1 unchanged", ImportAsAnswered(File));
        Assert.Equal(attendees, ListAttendees().Length);
    }

    [Theory]
    [InlineData("", FirstBarcode)]
    [InlineData(FirstBarcode, "")]
    public void Import_OfAGuestListAndAShopsFileThatShareOnlyAName_Asks(string first, string second)
    {
        var file = $"{TicketHeader}\n,Ada Veld,,{second}";
        ImportAsAnswered($"{TicketHeader}\n,Ada Veld,,{first}");

        var open = ListOpenQuestions(file, query: "");
        Assert.NotEmpty(open);
        ImportAsAnswered(file, "answers=imported-namesakes:separate");

        Assert.Equal("1 unchanged", ImportAsAnswered(file));
        Assert.Equal(2, ListAttendees().Length);
    }
}
