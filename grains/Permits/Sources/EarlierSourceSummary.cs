namespace Actors.Permits;

/// <summary>What is left from sources that are no longer connected.</summary>
/// <param name="Count">The number of dossiers that are no longer refreshed.</param>
/// <param name="CompleteOrigin">
/// The origin of the source in effect, once it has been read completely, or an empty string without a source. While it
/// is null, the dossiers cannot be kept or deleted, because that source may still take some of them over.
/// </param>
public sealed record EarlierSourceSummary(long Count, string? CompleteOrigin);
