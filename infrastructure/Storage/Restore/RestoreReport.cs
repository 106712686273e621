namespace Actors.Storage;

/// <summary>What a restore learnt from the database that it replaced.</summary>
/// <param name="Replaced">
/// <c>none</c>, <c>unreadable</c>, <c>otherInstallation</c>, <c>diverged</c> or <c>continued</c>. Only the last two
/// are compared with the backup.
/// </param>
public sealed record RestoreReport(ReplacedData Replaced)
{
    /// <summary>How many withdrawals stay in force, by kind. Kinds without any are left out.</summary>
    public IReadOnlyDictionary<string, int> Kept { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>How many records were probably lost, by kind. Kinds without any are left out.</summary>
    public IReadOnlyDictionary<string, int> Lost { get; init; } = ImmutableDictionary<string, int>.Empty;

    /// <summary>The kinds that could not be read completely.</summary>
    public IReadOnlyList<string> Incomplete { get; init; } = [];
}
