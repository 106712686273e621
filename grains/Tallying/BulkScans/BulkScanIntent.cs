namespace Actors.Tallying;

/// <summary>The stored state of <see cref="BulkScanGrain"/>.</summary>
/// <param name="RequestPosition">The end of the scan log at the time of the request.</param>
/// <param name="Cursor">The log position up to which the current attempt has read.</param>
/// <param name="RetryCursor">The cursor of the first page that failed in the current attempt, or null.</param>
/// <param name="Attempt">The number of the current attempt, starting at 1.</param>
/// <param name="Gaps">
/// If this void took over unfinished ones, the periods between them that none of the requests covered. Otherwise null.
/// </param>
[GenerateSerializer, Alias("actors.tallying.bulk-scan-intent")]
internal sealed record BulkScanIntent(
    BulkScanCommand Command,
    long RequestPosition,
    BulkScanProgress Progress,
    long Cursor = 0,
    long? RetryCursor = null,
    int Attempt = 1,
    TimeWindow[]? Gaps = null
)
{
    /// <summary>Extends this new intent by the work of an unfinished one.</summary>
    /// <remarks>A check-out needs no extension, because the remaining attendees are still inside.</remarks>
    public BulkScanIntent TakeOver(BulkScanIntent unfinished)
    {
        var merged = this with { Progress = Progress with { Written = unfinished.Progress.Written } };
        if (Command.Since is not { } since)
        {
            return merged;
        }

        var gaps = (unfinished.Gaps ?? [])
            .Append(new TimeWindow(unfinished.Progress.RequestedAt.AddTicks(1), since))
            .Where(gap => gap.From < since)
            .Select(gap => gap.Until < since ? gap : gap with { Until = since });
        var earliest = since < unfinished.Command.Since ? since : unfinished.Command.Since;
        return merged with { Command = Command with { Since = earliest }, Gaps = [.. gaps] };
    }

    public bool IsInGap(DateTimeOffset time) => Gaps is not null && Array.Exists(Gaps, gap => gap.Contains(time));
}
