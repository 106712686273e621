namespace Actors;

/// <summary>
/// The parts of URLs and grain IDs that precede a secret or a personal identifier, such as <c>/file/</c>. Logs and
/// audit events omit the path segment that follows. Modules register theirs as singletons. UUIDs are always masked.
/// </summary>
public sealed record MaskedPrefixes(params IReadOnlyList<string> Prefixes)
{
    /// <summary>Whether all remaining path segments are omitted, instead of one.</summary>
    public bool MasksRestOfPath { get; init; }
}
