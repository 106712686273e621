namespace Actors.Tallying.Sources;

/// <summary>The quantities of a file add up to more than <see cref="QuantityColumn.MaxPerFile"/>.</summary>
public sealed class TooManyTicketsException() : Exception("The file stands for too many tickets.");
