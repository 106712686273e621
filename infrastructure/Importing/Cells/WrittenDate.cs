namespace Actors.Importing;

/// <summary>The result of reading a cell as a date. An empty cell has neither a day nor a fault.</summary>
/// <param name="Time">The time as it is written after the date, or an empty string.</param>
public readonly record struct WrittenDate(DateOnly? Day, string Time, DateFault Fault);
