using System.Diagnostics;

namespace Actors.Storage;

/// <summary>Spans of SQL statements, the wait for a connection and the commit included. They have the text, never the parameters.</summary>
internal static class StatementSpans
{
    private const int MaxText = 2_000;
    private static readonly ActivitySource s_source = new("Actors.Storage");
    private static readonly AsyncLocal<ActivityContext[]?> s_callers = new();

    /// <summary>The further statements of the calling async method serve these callers: each gets the span in its own trace.</summary>
    public static void RunFor(IEnumerable<Activity?> callers)
    {
        if (s_source.HasListeners())
        {
            s_callers.Value =
            [
                .. callers.Where(caller => caller is { Recorded: true }).Select(caller => caller!.Context).Distinct(),
            ];
        }
    }

    public static ValueTask<T> TraceAsync<T>(this Tables tables, string name, string sql, Func<ValueTask<T>> run) =>
        s_source.HasListeners() ? RecordAsync(tables.IsShared ? "postgresql" : "sqlite", name, sql, run) : run();

    private static async ValueTask<T> RecordAsync<T>(string system, string name, string sql, Func<ValueTask<T>> run)
    {
        var parents = s_callers.Value ?? (Activity.Current is { Recorded: true } current ? [current.Context] : []);
        var spans = parents
            .Select(parent => s_source.StartActivity(name, ActivityKind.Client, parent))
            .OfType<Activity>()
            .ToList();
        try
        {
            return await run();
        }
        catch (Exception failure)
        {
            spans.ForEach(span =>
                span.SetStatus(ActivityStatusCode.Error).SetTag("error.type", failure.GetType().FullName)
            );
            throw;
        }
        finally
        {
            // each one that ends makes the one before it current again
            spans.Reverse();
            spans.ForEach(span =>
                span.SetTag("db.system.name", system).SetTag("db.query.text", ColumnText.Cut(sql, MaxText)).Dispose()
            );
        }
    }
}
