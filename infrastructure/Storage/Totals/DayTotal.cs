namespace Actors.Storage;

/// <summary>The sum of the facts of one day that have the same measure and dimension, or a change of that sum.</summary>
public sealed record DayTotal(string Measure, DateOnly Day, string Dimension, long Amount);
