namespace Actors.ApiKit;

/// <summary>
/// Helpers that poll until a condition or an HTTP response is as expected. They wrap <see cref="Poll"/> and use the
/// test's cancellation token.
/// </summary>
internal static class Eventually
{
    public static Task TrueAsync(Func<bool> condition) => TrueAsync(() => Task.FromResult(condition()));

    /// <param name="describe">Returns the failure message.</param>
    public static Task TrueAsync(Func<Task<bool>> condition, Func<string>? describe = null) =>
        Poll.UntilAsync(
            condition,
            describe ?? (() => "the condition"),
            TimeSpan.FromMilliseconds(100),
            TestContext.Current.CancellationToken
        );

    /// <summary>
    /// Repeats a GET request until the response meets the condition. On timeout, the error shows the last response.
    /// </summary>
    public static async Task<JsonNode> GetUntilAsync(
        this HttpClient client,
        string path,
        Func<JsonNode, bool> condition
    )
    {
        JsonNode response = null!;
        await TrueAsync(
            async () =>
            {
                response = (await client.GetFromJsonAsync<JsonNode>(path, TestContext.Current.CancellationToken))!;
                return condition(response);
            },
            () => $"{path} still returns {response.ToJsonString()}"
        );
        return response;
    }

    /// <summary>Waits until the status page reports a problem that contains the text.</summary>
    public static Task<JsonNode> WaitForStatusProblemAsync(this HttpClient client, string text) =>
        client.GetUntilAsync("/api/status", status =>
            status["findings"]!.ToJsonString().Contains(text, StringComparison.Ordinal)
        );

    /// <summary>
    /// Polls the audit log until a record matches the search. A record may be written after its request has completed,
    /// because the request waits at most two seconds for the write.
    /// </summary>
    public static Task<JsonNode> WaitForAuditRecordAsync(this HttpClient client, string search) =>
        client.GetUntilAsync($"/api/audit?descending=true&search={search}", page => page["items"]!.AsArray().Count > 0);
}
