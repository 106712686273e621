namespace Actors.Storage;

/// <summary>A grain's state in the backup and in the replaced database. It is null where it does not exist.</summary>
/// <param name="Key">The grain's key, in the form <c>kind:id</c>.</param>
public sealed record StatePair<T>(string Key, T? Restored, T? Replaced)
    where T : class
{
    /// <summary>The key without its prefix.</summary>
    public string Id => Key[(Key.IndexOf(':', StringComparison.Ordinal) + 1)..];
}
