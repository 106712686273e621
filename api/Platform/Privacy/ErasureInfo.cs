using System.Text.Json.Serialization;

namespace Actors.Api.Privacy;

/// <summary>An entry in the list of erasures. It does not say whose record was erased.</summary>
/// <param name="Title">The kind's name in the caller's language.</param>
/// <param name="CompletedAt">Null unless the state is <c>completed</c>.</param>
public sealed record ErasureInfo(
    string Kind,
    string Title,
    ErasureState State,
    DateTimeOffset RequestedAt,
    DateTimeOffset? CompletedAt
)
{
    /// <summary>The row's key in the console. It is not sent, because a caller could test guessed IDs on it.</summary>
    [JsonIgnore]
    public string Fingerprint { get; init; } = "";
}
