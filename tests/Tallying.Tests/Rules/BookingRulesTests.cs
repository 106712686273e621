namespace Actors.Tallying.Tests.Rules;

public sealed class BookingRulesTests
{
    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);

    [Theory]
    [InlineData("ord7|Jo|", "ORD7||jo@x", true)]
    [InlineData("0042||", "42||", true)]
    [InlineData("|P|Jo@x", "|Purchaser|jo@x", true)]
    [InlineData("A||jo@x", "B||jo@x", false)]
    [InlineData("1-23||", "12-3||", false)]
    public void Create_TwoSpellings_HaveTheSameIdOnlyForOneBooking(string one, string other, bool isSame) =>
        Assert.Equal(isSame, Parse(one).Id == Parse(other).Id);

    [Theory]
    [InlineData("a||", "A|Jo|jo@x")]
    [InlineData("B||", "B||")]
    [InlineData("||bo@x", "A||bo@x")]
    public void Merge_MissingDetails_AreKeptOnlyForTheSameBuyer(string given, string expected) =>
        Assert.Equal(Parse(expected), BookingRules.Merge(s_secret, Parse("A|Jo|jo@x"), Parse(given)));

    [Theory]
    [InlineData("|Bo Kern|", "")]
    [InlineData("B|Bo Kern|", "")]
    [InlineData("|Jo Falck|", "jo@x")]
    public void Merge_BuyerWithoutAnAddress_NeverInheritsThatOfAnotherBuyer(string given, string expected) =>
        Assert.Equal(expected, BookingRules.Merge(s_secret, Parse("|Jo Falk|jo@x"), Parse(given))!.BuyerEmail);

    [Theory]
    [InlineData("|sam@x|jo@x", "Ali Dane|ali@x|jo@x", HolderChange.LikelyTransfer)]
    [InlineData("|sam@x|jo@x", "Sam Wirt||jo@x", HolderChange.None)]
    [InlineData("||jo@x", "Ali Dane|ali@x|jo@x", HolderChange.None)]
    [InlineData("|jo@x|", "Ali Dane|ali@x|", HolderChange.None)]
    [InlineData("Ali Dane|ali@x|jo@x", "||jo@x", HolderChange.None)]
    [InlineData("||jo@x", "||bo@x", HolderChange.LikelyTransfer)]
    [InlineData("Sam Wirt||jo@x", "Ali Dane|ali@x|jo@x", HolderChange.Transfer)]
    public void Classify_TicketOfABooking_TellsNamingFromATransfer(
        string current,
        string next,
        HolderChange expected
    ) => Assert.Equal(expected, HolderChangeRules.Classify(ParseOwner(current), ParseOwner(next)));

    private static Booking Parse(string text)
    {
        var parts = text.Split('|');
        return BookingRules.Create(s_secret, parts[0], parts[1], parts[2])!;
    }

    private static TicketOwner ParseOwner(string text)
    {
        var parts = text.Split('|');
        return new(parts[0], parts[1], Parse($"A||{parts[2]}"));
    }
}
