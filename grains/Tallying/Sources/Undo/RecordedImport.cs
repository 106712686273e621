namespace Actors.Tallying.Sources;

/// <summary>A campaign's latest import that changed something.</summary>
/// <param name="ResumeKey">Identifies the file of an import that is running or was interrupted. Otherwise null.</param>
public sealed record RecordedImport(
    Guid Id,
    DateTimeOffset StartedAt,
    ImportState State,
    ImportedSettings Settings,
    string? ResumeKey
);
