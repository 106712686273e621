namespace Actors.ApiKit;

/// <summary>An entry of <see cref="PersonalDataCatalog"/>.</summary>
/// <param name="Name">The name of the table, or of the grain state.</param>
/// <param name="Content">What it holds, as the reason for its kind.</param>
public sealed record StorageDeclaration(string Name, StorageKind Kind, string Content)
{
    /// <summary>Whether the table stays empty with the embedded database.</summary>
    public bool IsUsedOnlyOnPostgres { get; init; }
}
