namespace Actors.Tallying.Tests.Rules;

/// <summary>Checks that all who use the ticket number agree on it, however a client spells its key.</summary>
public sealed class TicketKeysTests
{
    public static TheoryData<string> Spellings { get; } = ["reference", "Reference", "REFERENCE", " reference "];

    [Theory]
    [MemberData(nameof(Spellings))]
    public void Reference_InAnySpelling_IsTheSameForListsImportsAndDoors(string key)
    {
        var ticket = CreateTicket(new TextPair(key, "7"));

        Assert.Equal("7", AttendeeTexts.GetReference(ticket.Metadata));
        Assert.Equal("7", PersonKey.From(ticket).TicketNumber);
        Assert.Equal("Ticket number", AttendanceLabels.GetFieldLabel(key, Language.English));
        Assert.Empty(new ShownDetails([key]).SelectFrom(ticket.Metadata));
    }

    [Theory]
    [MemberData(nameof(Spellings))]
    public void Transfer_WithAnySpelling_KeepsTheNumberAndOffersItOnce(string key)
    {
        var ticket = CreateTicket(new("diet", "none"), new(key, "7"));

        var transfer = ReplacementRules.PlanTransfer(ticket, new(Name: "Bo Kern"), holderId: null);

        Assert.Equal([new(key, "7")], transfer.Metadata);
        var offered = AttendeeDraft.ForTransfer(ticket).Fields.Where(entry => TicketKeys.IsReference(entry.Key));
        Assert.Equal("7", Assert.Single(offered).Value);
    }

    [Theory]
    [InlineData("reference", "Reference")]
    [InlineData("Reference", "reference")]
    public void NewNumber_InAnotherSpelling_ReplacesTheOldOne(string oldKey, string newKey)
    {
        var ticket = CreateTicket(new TextPair(oldKey, "7"));

        Assert.Equal([new(newKey, "8")], TicketKeys.PassOn(ticket, new([], [new(newKey, "8")])).Metadata);
        Assert.Equal([new("reference", "8")], TicketKeys.WriteReference(ticket.Metadata, "8"));
    }

    [Theory]
    [InlineData("A", "B", "A")]
    [InlineData("", "B", "B")]
    public void Reference_InTwoSpellings_IsTheFirstThatHasAValue(string other, string own, string expected) =>
        Assert.Equal(expected, CreateTicket(new("Reference", other), new("reference", own)).Reference);

    private static CertificateInfo CreateTicket(params TextPair[] metadata) =>
        CertificateEdits.CreateBlank(Guid.NewGuid(), "expo") with
        {
            Data = [new("name", "Ada Veld")],
            Metadata = [.. metadata],
        };
}
