namespace Actors.Permits;

/// <summary>Up to when the dossiers of one source are known to be current, by our clock.</summary>
/// <param name="Unread">The earlier times of the dossiers that the source failed to return, by their numbers.</param>
internal sealed record SourceReading(DateTimeOffset CurrentUntil, IReadOnlyDictionary<long, DateTimeOffset> Unread)
{
    /// <summary>Bounds what every check reads. With more failures, the source as a whole is at fault.</summary>
    private const int MaxUnread = 1_000;

    public DateTimeOffset GetCurrentUntil(long number) => Unread.GetValueOrDefault(number, CurrentUntil);

    /// <summary>Returns what is known after a synchronization that has reached its end.</summary>
    /// <remarks>An unreadable item without a number could be any dossier, so it confirms none.</remarks>
    public SourceReading After(SyncResult result, DateTimeOffset began) =>
        result.Unreadable > result.UnreadNumbers.Length || result.Unreadable > MaxUnread
            ? this
            : new(began, result.UnreadNumbers.Distinct().ToDictionary(number => number, GetCurrentUntil));
}
