namespace Actors.Tallying.Sources;

/// <summary>What is to become of one of a shop's tickets.</summary>
/// <param name="Merge">Null if it cannot be written, for example because it was revoked here.</param>
internal sealed record PlannedShopTicket(
    string OrderCode,
    ShopTicketMatch Match,
    ShopTicketState State,
    ShopTicketMerge? Merge
)
{
    public ShopProblemKind? Problem =>
        this switch
        {
            { Merge: not null } => Match.BarcodeProblem ?? Merge.Problem,
            { State: ShopTicketState.Valid, Match.IsErased: false } => Match.BarcodeProblem
                ?? ShopProblemKind.RefusedHere,
            _ => null,
        };

    /// <summary>The row to store once the certificate is right, or null if it is already stored.</summary>
    public ShopTicketRow? FindChangedRow()
    {
        var row = Merge?.RowAfterEdit ?? Match.Row;
        return Match.IsLinked && Merge?.Edit is null && row == Match.Row ? null : row;
    }
}
