using Actors.Importing;

namespace Actors.Tallying.Tests.Api;

public sealed class StatusWordsTests
{
    [Theory]
    [InlineData("Status", "paid", nameof(RowStatus.Valid))]
    [InlineData("Status", "pending (confirmed)", nameof(RowStatus.Valid))]
    [InlineData("Statut", "Remboursé partiellement", nameof(RowStatus.Valid))]
    [InlineData("Cancelled", "n", nameof(RowStatus.Valid))]
    [InlineData("Status", "n", nameof(RowStatus.OnHold))]
    [InlineData("Status", "AWAITING_PAYMENT", nameof(RowStatus.OnHold))]
    [InlineData("Statut", "en attente", nameof(RowStatus.OnHold))]
    [InlineData("Status", "ausstehend", nameof(RowStatus.OnHold))]
    [InlineData("Status", "e", nameof(RowStatus.Cancelled))]
    [InlineData("Status", "abgelaufen", nameof(RowStatus.Cancelled))]
    [InlineData("Storniert", "Ja", nameof(RowStatus.Cancelled))]
    [InlineData("Statut", "Annulé par le participant", nameof(RowStatus.Cancelled))]
    [InlineData("Paid", "No", nameof(RowStatus.OnHold))]
    [InlineData("Blocked", "0", nameof(RowStatus.Valid))]
    [InlineData("Blocked", "-", nameof(RowStatus.Valid))]
    [InlineData("Blocked", "Non bloqué", nameof(RowStatus.Valid))]
    [InlineData("Blocked", "api:fraud", nameof(RowStatus.OnHold))]
    [InlineData("Non payé", "Oui", nameof(RowStatus.OnHold))]
    [InlineData("Not confirmed", "Yes", null)]
    [InlineData("Not cancelled", "No", null)]
    [InlineData("Status", "Cancelled (partial refund)", null)]
    [InlineData("Paid", "0", null)]
    [InlineData("Status", "", null)]
    [InlineData("Status", "Shortlisted", null)]
    public void Suggest_ValueUnderAHeader_ReturnsItsMeaningOnlyIfItIsKnown(
        string header,
        string cell,
        string? expected
    ) => Assert.Equal(expected, StatusWords.Suggest(header, cell)?.ToString());
}
