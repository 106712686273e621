using System.Text.Json.Serialization;

namespace Actors.Api.Formats;

/// <summary>
/// A response of the platform to which modules add records of their own. See <see cref="ResponseParts"/>.
/// </summary>
public abstract record ExtensibleResponse
{
    /// <summary>The added records, at most one of each type.</summary>
    [JsonIgnore]
    public ImmutableArray<object> Parts { get; init; } = [];

    public TPart? Find<TPart>()
        where TPart : class => Parts.OfType<TPart>().FirstOrDefault();

    public TPart Get<TPart>()
        where TPart : class => Parts.OfType<TPart>().First();
}
