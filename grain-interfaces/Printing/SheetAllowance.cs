namespace Actors.Printing;

/// <summary>How many sheets a member may print this month, or a guest today.</summary>
/// <param name="Limit">The monthly limit of the member, or the daily limit per guest.</param>
/// <param name="Left">The sheets that are neither printed nor reserved for a waiting job.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.sheet-allowance")]
public sealed record SheetAllowance(int Limit, long Left);
