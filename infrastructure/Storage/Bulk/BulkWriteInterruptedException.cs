namespace Actors.Storage;

/// <summary>Thrown when an outage stops a <see cref="BulkWrite"/>. Rows of the last batch may be saved too.</summary>
public sealed class BulkWriteInterruptedException(int saved, int total, Exception cause)
    : DependencyUnavailableException(cause.Message, cause)
{
    public int Saved { get; } = saved;

    public int Total { get; } = total;
}
