namespace Actors.ApiKit;

/// <summary>Helpers for building HTTP requests and checking responses.</summary>
internal static class HttpTestExtensions
{
    public static Uri ToUri(this string path) => new(path, UriKind.RelativeOrAbsolute);

    public static async Task<JsonNode> ReadJsonAsync(this HttpResponseMessage response) =>
        (await response.Content.ReadFromJsonAsync<JsonNode>(TestContext.Current.CancellationToken))!;

    /// <summary>
    /// Asserts that the response is a problem details error with this status and code, and returns its body.
    /// </summary>
    public static async Task<JsonNode> ShouldBeProblemAsync(
        this HttpResponseMessage response,
        HttpStatusCode status,
        string code
    )
    {
        Assert.Equal(status, response.StatusCode);
        Assert.Equal("application/problem+json", response.Content.Headers.ContentType?.MediaType);
        var problem = await response.ReadJsonAsync();
        Assert.Equal(code, (string?)problem["code"]);
        Assert.Equal($"urn:actors:problem:{code}", (string?)problem["type"]);
        Assert.Equal((int)status, (int?)problem["status"]);
        Assert.NotNull((string?)problem["traceId"]);
        Assert.NotNull((string?)problem["title"]);
        return problem;
    }

    /// <summary>Encodes text as Windows programs save it: with a byte order mark if the charset has one.</summary>
    public static ByteArrayContent CreateEncodedContent(string text, string type, string charset)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(charset) ?? Encoding.GetEncoding(charset);
        return new([.. encoding.GetPreamble(), .. encoding.GetBytes(text)])
        {
            Headers = { ContentType = MediaTypeHeaderValue.Parse(type) },
        };
    }
}
