namespace Actors.Tallying.Sources;

/// <summary>An order that could not be applied in full. It is retried when it changes, or all are read again.</summary>
public sealed record ShopOrderProblem(string OrderCode, ShopProblemKind Kind);

/// <summary>What is wrong with an order. The values are stored.</summary>
public enum ShopProblemKind
{
    /// <summary>The order has a value that cannot be read or stored, such as a very short barcode.</summary>
    Invalid = 0,

    /// <summary>Another ticket of the campaign has one of its barcodes.</summary>
    BarcodeTaken = 1,

    /// <summary>A detail was changed both here and in the shop. Ours was kept.</summary>
    EditKept = 2,

    /// <summary>A ticket is valid in the shop, but staff have revoked or blocked it here.</summary>
    RefusedHere = 3,
}
