using Actors.Api.Problems;

namespace Actors.Tallying.Tests.Api;

public sealed class AttendeeDraftTests
{
    [Theory]
    [InlineData("Ada", "Lovelace", "name=Ada Lovelace", "given_name=Ada|family_name=Lovelace")]
    [InlineData(" Sukarno ", "", "name=Sukarno", "given_name=Sukarno")]
    [InlineData("伟", "王", "name=王伟", "given_name=伟|family_name=王")]
    public void Build_NewAttendee_KeepsThePartsOutOfTheQrCode(
        string given,
        string surname,
        string data,
        string metadata
    )
    {
        var draft = new AttendeeDraft(stored: null) { GivenName = given, Surname = surname };

        Assert.Equal((data, metadata), Build(draft));
    }

    [Fact]
    public void Build_NewAttendeeWithoutAName_Throws()
    {
        var draft = new AttendeeDraft(stored: null) { GivenName = " " };

        Assert.Throws<ProblemException>(() => Build(draft));
    }

    [Theory]
    [InlineData("name=Maria del Mar  Pérez Ruiz", "seat= A 12 ")]
    [InlineData("name=Madonna", "given_name=Madonna")]
    [InlineData("name=Kovács János", "family_name=Kovács|given_name=János")]
    [InlineData("name=Ada King", "given_name=Ada|family_name=Lovelace")]
    [InlineData("nom=Müller|prénom=Zoé", "seat=")]
    [InlineData("plate=AB-123", "seat=1")]
    public void Build_OnlyTheCompanyChanged_KeepsEverythingElse(string data, string metadata)
    {
        var draft = CreateDraft(data, metadata);

        draft.Fields.Single(entry => entry.Key == HolderKeys.Company).Value = "Civic Lab ";

        Assert.Equal((data, $"{metadata}|company=Civic Lab"), Build(draft));
    }

    [Fact]
    public void Build_GivenNameChangedInANameThatBeginsWithTheSurname_KeepsTheOrder()
    {
        var draft = CreateDraft("name=Kovács Janos", "given_name=Janos|family_name=Kovács");

        draft.GivenName = "János";

        Assert.Equal(("name=Kovács János", "given_name=János|family_name=Kovács"), Build(draft));
    }

    [Fact]
    public void SplitName_NameThatWasNeverSplit_SuggestsTheLastWordAsTheSurname()
    {
        var draft = CreateDraft("name=Mary Ann Evans", "seat=1");
        Assert.False(draft.IsNameSplit);

        draft.SplitName();

        Assert.Equal(("name=Mary Ann Evans", "seat=1|given_name=Mary Ann|family_name=Evans"), Build(draft));
    }

    [Fact]
    public void Fields_AddressUnderAnotherKey_OfferNoSecondAddress()
    {
        var draft = CreateDraft("name=Ada", "Courriel=ada@example.org");

        Assert.Equal(["company", "reference", "latin_name", "Courriel"], draft.Fields.Select(entry => entry.Key));
    }

    [Fact]
    public void ForTransfer_WithImportedColumns_KeepsOnlyTheTicketNumber()
    {
        var ticket = CreateTicket("name=Ada", "Email=ada@example.org|Société=ACME|Prénom=Ada|born=1938|reference=7");
        var draft = AttendeeDraft.ForTransfer(ticket);

        draft.GivenName = "Bo";

        Assert.Equal(("name=Bo", "reference=7|given_name=Bo"), Build(draft));
        Assert.Equal(["company", "email", "reference", "latin_name", "born"], draft.Fields.Select(entry => entry.Key));
    }

    [Theory]
    [InlineData("name=Ann Le|guest_name=Bob Roy", "Ann Lee", "name=Ann Lee|guest_name=Bob Roy")]
    [InlineData("name=Mary Ann|surname=Lee", "Mary Anne", "name=Mary Anne|surname=Lee")]
    [InlineData("name=Élodie Roy|forename=Elodie", "Élodie Rey", "name=Élodie Rey")]
    [InlineData("name=Bo Kern|surname=Lee|nom=Roy|full_name=Al Wu", "Cy", "name=Cy|full_name=Al Wu")]
    public void Build_NameChanged_RemovesOnlyOldPartsAndPairsThatWouldJoinIt(string data, string name, string expected)
    {
        var draft = CreateDraft(data, "seat=1");

        draft.FullName = name;

        Assert.Equal((expected, "seat=1"), Build(draft));
    }

    [Fact]
    public void Fields_NamesOutsideTheShownName_AreOffered()
    {
        var draft = CreateDraft("name=Mary Ann|forename=Mary|surname=Lee|guest_name=Bob Roy", "seat=1");

        Assert.Equal(["surname", "guest_name"], draft.Fields.Where(entry => entry.IsData).Select(entry => entry.Key));
    }

    [Theory]
    [InlineData("email")]
    [InlineData("Courriel")]
    public void Build_CorrectedAddressCleared_RemovesTheOlderOneToo(string key)
    {
        var draft = CreateDraft("name=Ada|email=wrong@example.org", $"{key}=ada@example.org|seat=1");

        draft.Fields.Single(entry => !entry.IsData && entry.Key == key).Value = "";

        Assert.Equal(("name=Ada", "seat=1"), Build(draft));
    }

    [Fact]
    public void Fields_OtherTicketsUseOtherKeysForTheHolder_OffersEachValueOnce()
    {
        var ticket = CreateTicket("name=Tom|e_mail=tom@example.org", "seat=1");

        var draft = new AttendeeDraft(ticket, ["E-Mail Address", "Courriel", "Organisation", "Last name", "diet"]);

        Assert.Equal(
            ["e_mail", "company", "reference", "latin_name", "seat", "diet"],
            draft.Fields.Select(entry => entry.Key)
        );
    }

    private static AttendeeDraft CreateDraft(string data, string metadata) => new(CreateTicket(data, metadata));

    private static CertificateInfo CreateTicket(string data, string metadata) =>
        new(Guid.NewGuid(), "expo", [.. Parse(data)], [.. Parse(metadata)], null, null, 1, false, "");

    private static IEnumerable<TextPair> Parse(string pairs) =>
        pairs.Split('|').Select(pair => pair.Split('=')).Select(parts => new TextPair(parts[0], parts[1]));

    private static string Format(IEnumerable<TextPair> pairs) =>
        string.Join('|', pairs.Select(pair => $"{pair.Key}={pair.Value}"));

    private static (string Data, string Metadata) Build(AttendeeDraft draft)
    {
        var (data, metadata) = draft.Build();
        return (Format(data), Format(metadata));
    }
}
