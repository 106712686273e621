using System.IO.Compression;

namespace Actors.ApiKit;

/// <summary>Compares responses with the two OpenAPI documents.</summary>
public sealed class ApiContract(ApiDocument own, ApiDocument foreign)
{
    /// <summary>A response can wrap request JSON that already has the default maximum depth of 64.</summary>
    private static readonly JsonDocumentOptions s_parsing = new() { MaxDepth = 128 };

    private static readonly Lock s_lock = new();
    private static Task<ApiContract>? s_published;

    private readonly ApiOperation[] _operations =
    [
        .. own.Operations.Concat(foreign.Operations).OrderBy(operation => operation.Precedence),
    ];

    public ApiDocument Own => own;

    public ApiDocument Foreign => foreign;

    /// <summary>Returns what a default installation of <see cref="TestProduct"/> publishes.</summary>
    public static Task<ApiContract> GetPublishedAsync()
    {
        lock (s_lock)
        {
            return s_published ??= DownloadAsync();
        }
    }

    /// <summary>Returns how a response contradicts the documents, or null. Undocumented routes are not checked.</summary>
    public async Task<string?> FindViolationAsync(
        HttpRequestMessage request,
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        if (FindOperation(request.Method, request.RequestUri!) is not { } operation)
        {
            return null;
        }

        var status = (int)response.StatusCode;
        var violation = operation.Responses[$"{status}"] is { } declared
            ? CheckLocation(declared, request, response)
                ?? await CheckBodyAsync(operation.Document, declared, request, response, cancellationToken)
            : "The status is not declared.";
        return violation is null ? null : $"{operation} answered {status}, contrary to OpenAPI. {violation}";
    }

    /// <remarks>A test's own API may have switched off a module or broken a service, so a separate one is asked.</remarks>
    private static async Task<ApiContract> DownloadAsync()
    {
        await using var api = new ApiFactory();
        await api.StartAsync();
        using var client = api.Server.CreateClient();
        return new(await GetAsync("v1"), await GetAsync("protocols"));

        async Task<ApiDocument> GetAsync(string name) =>
            new(JsonNode.Parse(await client.GetStringAsync($"/openapi/{name}.json".ToUri(), CancellationToken.None))!);
    }

    private static async Task<string?> CheckBodyAsync(
        ApiDocument document,
        JsonNode declared,
        HttpRequestMessage request,
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        if (response.Content.Headers.ContentType?.MediaType is not { } mediaType)
        {
            return declared["content"] is JsonObject { Count: > 0 } ? "The declared body is missing." : null;
        }

        // The introduction of each document says that browsers get errors as pages.
        var isErrorPage =
            !response.IsSuccessStatusCode
            && mediaType is "text/html"
            && request.Headers.Accept.Any(accepted => accepted.MediaType == mediaType);
        if (isErrorPage || response.StatusCode is HttpStatusCode.NotModified)
        {
            return null;
        }

        if (declared["content"]?[mediaType] is not { } content)
        {
            return $"A body of type {mediaType} is not declared.";
        }

        if (
            !mediaType.EndsWith("json", StringComparison.Ordinal)
            || content["schema"] is not { } schema
            || (string?)schema["format"] is "binary"
        )
        {
            return null;
        }

        using var body = await ReadJsonAsync(response.Content, cancellationToken);
        return document.FindMismatch(schema, body.RootElement) is { } mismatch
            ? $"{mismatch} Body: {string.Concat(body.RootElement.GetRawText().Take(500))}"
            : null;
    }

    /// <remarks>The content is buffered, so the test can read it again.</remarks>
    private static async Task<JsonDocument> ReadJsonAsync(HttpContent content, CancellationToken cancellationToken)
    {
        using var bytes = new MemoryStream(await content.ReadAsByteArrayAsync(cancellationToken));
        await using Stream json = content.Headers.ContentEncoding.FirstOrDefault() switch
        {
            "br" => new BrotliStream(bytes, CompressionMode.Decompress),
            "gzip" => new GZipStream(bytes, CompressionMode.Decompress),
            _ => bytes,
        };
        return await JsonDocument.ParseAsync(json, s_parsing, cancellationToken);
    }

    private string? CheckLocation(JsonNode declared, HttpRequestMessage request, HttpResponseMessage response)
    {
        if (declared["headers"]?["Location"] is null)
        {
            return null;
        }

        if (response.Headers.Location is not { } location)
        {
            return "The Location header is missing.";
        }

        return FindOperation(HttpMethod.Get, new Uri(request.RequestUri!, location)) is null
            ? $"No GET operation serves the Location {location}."
            : null;
    }

    private ApiOperation? FindOperation(HttpMethod method, Uri url) =>
        Array.Find(_operations, operation => operation.Matches(method, url));
}
