using Actors.Api.Tallying;

namespace Actors.Api.Tests.Tallying;

public sealed class ShopStatusParserTests
{
    [Theory]
    [InlineData("Status", "paid", nameof(ShopStatus.Valid))]
    [InlineData("Status", "pending (confirmed)", nameof(ShopStatus.Valid))]
    [InlineData("Statut", "Remboursé partiellement", nameof(ShopStatus.Valid))]
    [InlineData("Cancelled", "n", nameof(ShopStatus.Valid))]
    [InlineData("Status", "n", nameof(ShopStatus.OnHold))]
    [InlineData("Status", "AWAITING_PAYMENT", nameof(ShopStatus.OnHold))]
    [InlineData("Statut", "en attente", nameof(ShopStatus.OnHold))]
    [InlineData("Status", "ausstehend", nameof(ShopStatus.OnHold))]
    [InlineData("Status", "e", nameof(ShopStatus.Cancelled))]
    [InlineData("Status", "abgelaufen", nameof(ShopStatus.Cancelled))]
    [InlineData("Storniert", "Ja", nameof(ShopStatus.Cancelled))]
    [InlineData("Statut", "Annulé par le participant", nameof(ShopStatus.Cancelled))]
    public void Parse_StatusColumn_ReturnsItsMeaning(string header, string cell, string expected) =>
        Assert.Equal(expected, ShopStatusParser.Parse(header, cell, paid: "", blocked: "").ToString());

    [Theory]
    [InlineData("", "0", "No", nameof(ShopStatus.Valid))]
    [InlineData("", "Yes", "0", nameof(ShopStatus.Valid))]
    [InlineData("", "Yes", "-", nameof(ShopStatus.Valid))]
    [InlineData("", "Yes", "Non bloqué", nameof(ShopStatus.Valid))]
    [InlineData("", "Yes", "admin", nameof(ShopStatus.OnHold))]
    [InlineData("", "Yes", "api:fraud", nameof(ShopStatus.OnHold))]
    [InlineData("", "Yes", "admin, api:x", nameof(ShopStatus.OnHold))]
    [InlineData("paid", "Yes", "Yes", nameof(ShopStatus.OnHold))]
    [InlineData("canceled", "No", "", nameof(ShopStatus.Cancelled))]
    public void Parse_SeveralColumns_ReturnsTheStrictest(string status, string paid, string blocked, string expected) =>
        Assert.Equal(expected, ShopStatusParser.Parse("Status", status, paid, blocked).ToString());
}
