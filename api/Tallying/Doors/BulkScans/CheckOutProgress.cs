namespace Actors.Api.Tallying.Doors;

/// <summary>The progress of checking everybody out.</summary>
/// <param name="CheckedOut">The number of exits so far. An attendee gets one for each zone that they were in.</param>
/// <param name="Failed">The number of exits that could not be recorded yet. They are retried.</param>
public sealed record CheckOutProgress(BulkScanStatus Status, DateTimeOffset RequestedAt, long CheckedOut, long Failed)
{
    internal static CheckOutProgress From(BulkScanProgress progress) =>
        new((BulkScanStatus)progress.Status, progress.RequestedAt, progress.Written, progress.Failed);
}
