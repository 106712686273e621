namespace Actors.Tallying.Doors;

/// <summary>Notifies both readers when they have admitted the same certificate.</summary>
internal sealed class ConflictNotifier(IGrainFactory grains, TallyingInstruments instruments)
{
    /// <summary>
    /// The maximum number of conflicts to push to one reader per batch of scans. Further conflicts can still be read
    /// from the scan log.
    /// </summary>
    private const int MaxPushedConflicts = 100;

    /// <summary>
    /// Notifies the readers that are involved in a conflict, without waiting. If a notification is lost, the conflict
    /// can still be found in the scan log.
    /// </summary>
    /// <param name="uploader">The calling grain itself, which is notified without a message. Null for a shop.</param>
    public void Notify(
        IReaderGrain? uploader,
        Guid uploaderId,
        Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses
    )
    {
        if (!responses.Values.Any(static response => response.Opened is [_, ..]))
        {
            return;
        }

        var conflictsByReader = responses
            .Where(response => response.Value is { Position: not null, Opened: not null })
            .SelectMany(response => GetConflictNotices(response.Key.Certificate, response.Value.Opened!))
            .Where(notice => notice.Reader != Guid.Empty && !ShopReaders.IsShop(notice.Reader))
            .GroupBy(notice => notice.Reader, notice => notice.Conflict);
        foreach (var group in conflictsByReader)
        {
            ImmutableArray<ScanConflict> conflicts = [.. group.Take(MaxPushedConflicts)];
            instruments.Conflicts.Add(conflicts.Length);
            if (group.Key == uploaderId)
            {
                uploader?.OnConflictsAsync(conflicts).Ignore();
            }
            else
            {
                grains.GetReaderGrain(group.Key).OnConflictsAsync(conflicts).Ignore();
            }
        }
    }

    /// <summary>For each certificate that two different readers admitted, returns a notice for both readers.</summary>
    private static IEnumerable<(Guid Reader, ScanConflict Conflict)> GetConflictNotices(
        Guid certificate,
        EntryConflict[] conflicts
    )
    {
        foreach (var conflict in conflicts)
        {
            if (conflict.Earlier is { } first && first.ReaderId != conflict.Entry.ReaderId)
            {
                yield return (first.ReaderId, new ScanConflict(first.EventId, certificate, first));
                yield return (conflict.Entry.ReaderId, new ScanConflict(conflict.Entry.EventId, certificate, first));
            }
        }
    }
}
