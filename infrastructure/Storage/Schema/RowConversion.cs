namespace Actors.Storage;

/// <summary>A step of an upgrade that is written in C#, because SQL would have to repeat a rule of the code.</summary>
/// <param name="Name"><c>NNN-subject</c>. The step runs once, in name order with its module's scripts.</param>
/// <param name="RunAsync">
/// Runs in one transaction. It must be idempotent, because the journal is written after the commit.
/// </param>
public sealed record RowConversion(string Name, Func<ConversionTables, Task> RunAsync);
