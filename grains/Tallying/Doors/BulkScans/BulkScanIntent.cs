namespace Actors.Tallying.Doors;

/// <summary>The stored state of <see cref="BulkScanGrain"/>.</summary>
/// <param name="RequestPosition">The end of the scan log at the time of the request.</param>
/// <param name="Cursor">The log position up to which the current attempt has read.</param>
/// <param name="RetryCursor">The cursor of the first page that failed in the current attempt, or null.</param>
/// <param name="Attempt">The number of the current attempt, starting at 1.</param>
/// <param name="Gaps">
/// If this void took over unfinished ones, the periods between them that none of the requests covered. Otherwise null.
/// </param>
/// <param name="WalkInCursor">The last voided walk-in that the current attempt has processed, or null.</param>
/// <param name="Actor">Who requested it.</param>
[GenerateSerializer, Alias("actors.tallying.bulk-scan-intent")]
internal sealed record BulkScanIntent(
    BulkScanCommand Command,
    long RequestPosition,
    BulkScanProgress Progress,
    long Cursor = 0,
    long? RetryCursor = null,
    int Attempt = 1,
    TimeWindow[]? Gaps = null,
    Guid? WalkInCursor = null,
    Actor? Actor = null
)
{
    /// <summary>Extends this new intent by the work of an unfinished one.</summary>
    /// <remarks>A check-out needs no extension, because the remaining attendees are still inside.</remarks>
    public BulkScanIntent TakeOver(BulkScanIntent unfinished)
    {
        var progress = Progress with
        {
            Written = unfinished.Progress.Written,
            RevokedWalkIns = unfinished.Progress.RevokedWalkIns,
        };
        var merged = this with { Progress = progress };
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

    /// <summary>Adds the failures of the page at the cursor, so that the next attempt repeats that page.</summary>
    public BulkScanIntent AddFailures(int failed)
    {
        if (failed == 0)
        {
            return this;
        }

        var failedInThisAttempt = RetryCursor is null ? failed : Progress.Failed + failed;
        return this with
        {
            Progress = Progress with { Failed = failedInThisAttempt },
            RetryCursor = RetryCursor ?? Cursor,
        };
    }

    public bool IsInGap(DateTimeOffset time) => Gaps is not null && Array.Exists(Gaps, gap => gap.Contains(time));
}
