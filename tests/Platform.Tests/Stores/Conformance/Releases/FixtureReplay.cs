using System.Security.Cryptography;

namespace Actors.Platform.Tests.Stores;

/// <summary>Repeats a fixture's requests, and compares today's responses with the recorded ones.</summary>
internal static class FixtureReplay
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <param name="source">How the data was opened. See <see cref="Difference.Source"/>.</param>
    public static async Task AssertSameAnswersAsync(this Fixture fixture, ApiFactory api, string source)
    {
        await api.StartAsync();
        using var client = new HttpClient(api.Server.CreateHandler()) { BaseAddress = api.Server.BaseAddress };
        List<string> problems = [];
        foreach (var exchange in fixture.Answers.Exchanges)
        {
            var differences = Array.FindAll(fixture.Differences, difference => difference.AppliesTo(exchange, source));
            var today = differences.Aggregate(exchange, (changed, difference) =>
                changed with
                {
                    Method = difference.Method ?? changed.Method,
                    Path = difference.Path ?? changed.Path,
                    Body = difference.Body ?? changed.Body,
                    Status = difference.Status ?? changed.Status,
                }
            );
            using var request = CreateRequest(today);
            using var response = await client.SendAsync(request, Cancellation);
            var content = await response.Content.ReadAsByteArrayAsync(Cancellation);
            var found = Compare(today, response, content, new(differences));
            problems.AddRange(found.Select(problem => $"{exchange.About}: {problem}"));
        }

        Assert.NotEmpty(fixture.Answers.Exchanges);
        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    private static HttpRequestMessage CreateRequest(Exchange exchange)
    {
        var request = new HttpRequestMessage(new(exchange.Method), exchange.Path) { Content = CreateContent(exchange) };
        foreach (var (name, value) in exchange.Headers ?? [])
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        return request;
    }

    /// <summary>A body is JSON, unless the exchange names its type.</summary>
    private static StringContent? CreateContent(Exchange exchange)
    {
        if (exchange.Body is not { } body)
        {
            return null;
        }

        return exchange.Headers?.GetValueOrDefault("Content-Type") is { } type
            ? new(body.ToString(), MediaTypeHeaderValue.Parse(type))
            : new(body.ToJsonString(), Encoding.UTF8, "application/json");
    }

    private static IEnumerable<string> Compare(
        Exchange recorded,
        HttpResponseMessage response,
        byte[] content,
        AnswerComparer comparer
    )
    {
        var text = Encoding.UTF8.GetString(content);
        if ((int)response.StatusCode != recorded.Status)
        {
            return
            [
                $"the status is {(int)response.StatusCode}, not {recorded.Status}: {string.Concat(text.Take(300))}",
            ];
        }

        var contentType = response.Content.Headers.ContentType?.MediaType;
        if (recorded.Document is not { } document)
        {
            var isJson = contentType?.EndsWith("json", StringComparison.Ordinal) is true;
            return recorded.Answer is null
                ? []
                : comparer.Compare(recorded.Answer, isJson ? JsonNode.Parse(text) : null);
        }

        var today = new RecordedDocument(
            document.ContentType is null ? null : contentType,
            document.Location is null ? null : response.Headers.Location?.OriginalString,
            document.Sha256 is null ? null : Convert.ToHexStringLower(SHA256.HashData(content)),
            document
                .Contains?.Select(part => text.Contains(part, StringComparison.Ordinal) ? part : "missing")
                .ToArray()
        );
        return comparer.Compare(
            JsonSerializer.SerializeToNode(document, JsonSerializerOptions.Web),
            JsonSerializer.SerializeToNode(today, JsonSerializerOptions.Web)
        );
    }
}
