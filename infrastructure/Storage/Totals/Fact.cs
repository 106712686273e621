namespace Actors.Storage;

/// <summary>Something that has happened to a record, as far as the totals count it.</summary>
/// <param name="Measure">What is counted, such as <c>meetings.held</c>. It is stored, so it must never change.</param>
/// <param name="At">When it happened. It counts for that day in the organisation's time zone.</param>
/// <param name="Dimension">What the measure is broken down by, such as a server. It must not identify a person.</param>
public sealed record Fact(string Measure, DateTimeOffset At, long Amount = 1, string Dimension = "");

/// <summary>All facts of one record.</summary>
/// <param name="Source">Identifies the record among those of all modules, such as <c>meeting:12</c>.</param>
public sealed record RecordFacts(string Source, IEnumerable<Fact> Facts);
