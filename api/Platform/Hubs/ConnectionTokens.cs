using System.Buffers.Text;
using System.Text.Json.Nodes;

namespace Actors.Api.Hubs;

/// <summary>Ties SignalR's connection tokens to the hub and the subject that negotiated them.</summary>
/// <remarks>
/// SignalR serves any request that has a connection's token, even at another hub's address. Clients therefore get the
/// token with a signature. The key is not stored, because a connection exists only in this process.
/// </remarks>
internal sealed class ConnectionTokens
{
    private const char Separator = '.';

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(HMACSHA256.HashSizeInBytes);

    /// <summary>Runs SignalR's negotiation, and signs the token in its response.</summary>
    public async Task NegotiateAsync(HttpContext http, HubSubject subject, RequestDelegate negotiate)
    {
        var response = http.Response;
        var body = response.Body;
        using var buffer = new MemoryStream();
        response.Body = buffer;
        try
        {
            await negotiate(http);
        }
        finally
        {
            response.Body = body;
        }

        if (buffer.Length == 0)
        {
            return;
        }

        var negotiation = JsonNode.Parse(buffer.ToArray())!;

        // In version 0 of the negotiation, the connection's ID is also its token. An error has neither.
        var name = negotiation["connectionToken"] is null ? "connectionId" : "connectionToken";
        if ((string?)negotiation[name] is { } token)
        {
            negotiation[name] = Sign(token, subject);
        }

        var json = Encoding.UTF8.GetBytes(negotiation.ToJsonString());
        response.ContentLength = json.Length;
        await body.WriteAsync(json, http.RequestAborted);
    }

    /// <summary>Returns SignalR's own token, or null if the signed one was not issued to this subject.</summary>
    public string? Verify(string signed, HubSubject subject)
    {
        var token = signed.Split(Separator, 2)[0];
        return SecretText.AreEqual(signed, Sign(token, subject)) ? token : null;
    }

    private string Sign(string token, HubSubject subject)
    {
        var signature = HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes($"{token}{Separator}{subject.Key}"));
        return $"{token}{Separator}{Base64Url.EncodeToString(signature)}";
    }
}
