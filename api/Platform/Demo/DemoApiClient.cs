using System.Net;
using System.Text.Json.Nodes;

namespace Actors.Api.Demo;

/// <summary>The HTTP client with which the demo command calls the API.</summary>
public sealed class DemoApiClient(HttpClient client, CancellationToken cancellationToken)
{
    /// <summary>Sends a request and returns the JSON response.</summary>
    /// <param name="expectedError">
    /// An HTTP error status for which to return null. Any other error status throws an exception.
    /// </param>
    public async Task<JsonNode?> SendAsync(
        HttpMethod method,
        string path,
        object? body = null,
        string? token = null,
        HttpStatusCode? expectedError = null
    )
    {
        using var content = body as HttpContent ?? (body is null ? null : JsonContent.Create(body));
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative)) { Content = content };
        if (token is not null)
        {
            request.Headers.Authorization = new("Bearer", token);
        }

        using var response = await client.SendAsync(request, cancellationToken);
        if (response.StatusCode == expectedError)
        {
            return null;
        }

        var isJson =
            response.Content.Headers.ContentType?.MediaType?.EndsWith("json", StringComparison.Ordinal) is true;
        var json = isJson ? await response.Content.ReadFromJsonAsync<JsonNode>(cancellationToken) : null;
        var members = json as JsonObject;
        if (response.IsSuccessStatusCode && members?["err_class"] is null)
        {
            return json ?? new JsonObject();
        }

        var problem = members?["err_desc"] ?? members?["detail"] ?? members?["title"];
        throw new InvalidOperationException($"{method} {path} returned {(int)response.StatusCode}: {problem}");
    }
}
