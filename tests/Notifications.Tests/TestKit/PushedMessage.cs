namespace Actors.TestKit;

/// <summary>A message that a <see cref="PushServiceDouble"/> accepted.</summary>
/// <param name="Endpoint">The URL path of the subscription that the message was sent to.</param>
/// <param name="Headers">The request headers, with lowercase names.</param>
/// <param name="Text">The decrypted payload.</param>
/// <param name="Status">The status code of the response.</param>
public sealed record PushedMessage(
    string Endpoint,
    IReadOnlyDictionary<string, string> Headers,
    string Text,
    int Status
)
{
    /// <summary>The request's body, encrypted.</summary>
    public required byte[] Body { get; init; }

    /// <summary>The HTTP version of the request, such as <c>HTTP/2</c>.</summary>
    public required string Protocol { get; init; }

    /// <summary>The payload as the service worker parses it.</summary>
    public JsonNode Json => JsonNode.Parse(Text)!;
}
