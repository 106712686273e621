namespace Actors.Tallying.Tests.Rules;

public sealed class PretixItemTests
{
    [Fact]
    public void ToProducts_Variations_HaveTheBestTranslationAndBothNotes()
    {
        const string Item = """
            {"id": 1, "name": {"en": "Ticket", "fr": "Billet"}, "checkin_text": "Wristband.", "variations": [
              {"id": 2, "value": {"de": "Kind", "fr": "", "en": "Child"}, "checkin_text": "Ask the age."},
              {"id": 3, "value": {"de": "Gast"}}]}
            """;

        var products = PretixItem.ToProducts(PretixJson.Parse(Item), "fr");

        ShopProduct[] expected =
        [
            new("1", null, "Billet", Note: "Wristband."),
            new("1", "2", "Billet – Child", Note: "Wristband. Ask the age."),
            new("1", "3", "Billet – Gast", Note: "Wristband."),
        ];
        Assert.Equal(expected, products);
    }
}
