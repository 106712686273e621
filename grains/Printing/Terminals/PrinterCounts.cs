namespace Actors.Printing;

/// <summary>The number of terminals, and how many of them have each ability of a <see cref="ListedPrinter"/>.</summary>
public sealed record PrinterCounts(long Terminals, long TwoSided, long Colour, long Annotations);
