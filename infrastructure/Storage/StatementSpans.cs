using System.Diagnostics;

namespace Actors.Storage;

/// <summary>
/// Creates tracing spans for SQL statements. A span includes the wait for a connection and the commit. It records the
/// statement text but never the parameters.
/// </summary>
internal static class StatementSpans
{
    private const int MaxTextLength = 2_000;
    private static readonly ActivitySource s_source = new("Actors.Storage");
    private static readonly AsyncLocal<ActivityContext[]?> s_parentSpans = new();

    /// <summary>
    /// Makes the given spans the parents of the SQL statements that the current async method runs next. One batch write
    /// then appears in the trace of every request that contributed to the batch.
    /// </summary>
    public static void SetParentSpans(IEnumerable<Activity?> callers)
    {
        if (s_source.HasListeners())
        {
            s_parentSpans.Value =
            [
                .. callers.Where(caller => caller is { Recorded: true }).Select(caller => caller!.Context).Distinct(),
            ];
        }
    }

    /// <summary>Runs a statement. It counts for <see cref="DatabaseWaits"/> even if tracing is off.</summary>
    public static async ValueTask<T> TraceAsync<T>(this Tables tables, string name, string sql, Func<ValueTask<T>> run)
    {
        using var wait = tables.DatabaseWaits.Begin();
        if (!s_source.HasListeners())
        {
            return await run();
        }

        return await RecordAsync(tables.IsPostgres ? "postgresql" : "sqlite", name, sql, run);
    }

    private static async ValueTask<T> RecordAsync<T>(string system, string name, string sql, Func<ValueTask<T>> run)
    {
        var parents = s_parentSpans.Value ?? (Activity.Current is { Recorded: true } current ? [current.Context] : []);
        var spans = parents
            .Select(parent => s_source.StartActivity(name, ActivityKind.Client, parent))
            .OfType<Activity>()
            .ToList();
        try
        {
            return await run();
        }
        catch (Exception exception)
        {
            spans.ForEach(span =>
                span.SetStatus(ActivityStatusCode.Error).SetTag("error.type", exception.GetType().FullName)
            );
            throw;
        }
        finally
        {
            // Stop the spans in reverse order, because stopping one restores the previous Activity.Current.
            spans.Reverse();
            spans.ForEach(span =>
                span.SetTag("db.system.name", system)
                    .SetTag("db.query.text", ColumnText.Truncate(sql, MaxTextLength))
                    .Dispose()
            );
        }
    }
}
