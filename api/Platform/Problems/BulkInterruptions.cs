namespace Actors.Api.Problems;

/// <summary>Gives every interrupted <see cref="BulkWrite"/> the same error.</summary>
public static class BulkInterruptions
{
    /// <summary>Waits for an import or a bulk change.</summary>
    /// <exception cref="ProblemException">An outage has interrupted it. The problem says how far it got.</exception>
    public static async Task<T> ExplainAsync<T>(Func<Task<T>> bulkWrite)
    {
        try
        {
            return await bulkWrite();
        }
        catch (BulkWriteInterruptedException exception)
        {
            var detail = Translatable(
                "An outage interrupted the saving. Rows saved: {done} of {total}. To continue, import the same file "
                    + "again, or repeat the action. Nothing is saved twice.",
                exception.Saved,
                exception.Total
            );
            throw new ProblemException(
                Problem.Unavailable,
                detail,
                ("processedRows", exception.Saved),
                ("rowCount", exception.Total)
            )
            {
                Cause = exception.InnerException,
            };
        }
    }
}
