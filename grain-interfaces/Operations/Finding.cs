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

    /// <summary>The message without the values that could name a person or a record, or null if it has none.</summary>
    [Id(1), JsonIgnore]
    public TranslatedText? MessageWithoutNames { get; init; }

    /// <summary>When it began, if the check knows that.</summary>
    [Id(2), JsonIgnore]
    public DateTimeOffset? Since { get; init; }

    /// <summary>When it last occurred, if the check knows that.</summary>
    [Id(3), JsonIgnore]
    public DateTimeOffset? Until { get; init; }
}
