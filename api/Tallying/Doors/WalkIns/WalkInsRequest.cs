using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A reader's request to issue certificates for walk-ins.</summary>
/// <param name="WalkIns">The items. They are parsed one by one, so that a bad item does not fail the others.</param>
/// <param name="Now">
/// The reader's time of the request, in Unix seconds. It corrects each item's <c>timestamp</c>.
/// </param>
internal sealed record WalkInsRequest(
    [property: JsonPropertyName("walkIns"), MaxLength(50)] JsonElement[] WalkIns,
    double? Now = null
);
