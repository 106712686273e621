namespace Actors.Api.Tests.Support;

/// <summary><see cref="Poll"/> with the test's cancellation token, and for HTTP responses.</summary>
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

    /// <summary>Reads a route until its response meets the condition, and fails with the last response.</summary>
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

    /// <summary>Waits until a finding on the status page contains the text.</summary>
    public static Task<JsonNode> WaitForFindingAsync(this HttpClient client, string text) =>
        client.GetUntilAsync("/api/status", status =>
            status["findings"]!.ToJsonString().Contains(text, StringComparison.Ordinal)
        );

    /// <summary>
    /// Searches the audit log until a record matches. A request waits only two seconds for its own record.
    /// </summary>
    public static Task<JsonNode> WaitForAuditAsync(this HttpClient client, string search) =>
        client.GetUntilAsync($"/api/audit/search?search={search}", page => (int)page["total"]! > 0);
}
