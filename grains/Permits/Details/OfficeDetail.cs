namespace Actors.Permits;

/// <summary>A detail that an office records for its permits, such as a number plate or a zone.</summary>
/// <param name="Id">The key of the detail's values, of lower-case letters and digits. It survives a renaming.</param>
public sealed record OfficeDetail(string Id, string Name, DetailAudience Audience = DetailAudience.Office)
{
    /// <summary>The IDs of the kinds whose forms ask for the detail, or null if all do.</summary>
    public IReadOnlyList<string>? Kinds { get; init; }

    public bool IsAskedFor(string? kind) => Kinds is null || Kinds.Any(id => id == kind);
}
