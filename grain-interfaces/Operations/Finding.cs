using System.Text.Json.Serialization;

namespace Actors.Operations;

/// <summary>The result of a health check or a connection test.</summary>
/// <param name="Subject">What was checked: a status category, a process or a device.</param>
/// <param name="Remedy">The recommended action, or null.</param>
/// <param name="Detail">Untranslated technical details, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.operations.finding")]
public sealed record Finding(
    string Subject,
    FindingLevel Level,
    TranslatedText Message,
    TranslatedText? Remedy = null,
    string? Detail = null
)
{
    /// <summary>
    /// The English message without its values. It stays the same while a time or a count in it changes.
    /// </summary>
    [Id(0), JsonIgnore]
    public string Kind { get; init; } = "";
}
