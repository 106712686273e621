namespace Actors.Privacy;

/// <summary>Erases the copies of records from one place that all modules write to, such as the mail queue.</summary>
public interface ICopyEraser
{
    /// <summary>Erases the copies of several records in one pass. Must be idempotent.</summary>
    Task EraseAsync(IReadOnlyList<RecordTraces> records, CancellationToken cancellationToken);
}
