namespace Actors.Api.Tests.Support;

/// <summary>Waits for the result of background work or of another process.</summary>
internal static class Eventually
{
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    public static Task TrueAsync(Func<bool> condition) => TrueAsync(() => Task.FromResult(condition()));

    /// <param name="describe">Returns the failure message.</param>
    public static async Task TrueAsync(Func<Task<bool>> condition, Func<string>? describe = null)
    {
        var time = TimeProvider.System;
        var started = time.GetTimestamp();
        var pauseMilliseconds = 2;
        while (!await condition())
        {
            if (time.GetElapsedTime(started) > Timeout)
            {
                Assert.Fail(describe?.Invoke() ?? "The condition did not become true.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(pauseMilliseconds), time, TestContext.Current.CancellationToken);
            pauseMilliseconds = Math.Min(2 * pauseMilliseconds, 100);
        }
    }

    /// <summary>Reads a route until its response meets the condition, and fails with the last response.</summary>
    public static async Task<JsonNode> GetUntilAsync(
        this HttpClient client, string path, Func<JsonNode, bool> condition)
    {
        JsonNode response = null!;
        await TrueAsync(
            async () =>
            {
                response = (await client.GetFromJsonAsync<JsonNode>(path, TestContext.Current.CancellationToken))!;
                return condition(response);
            },
            () => $"{path} still returns {response.ToJsonString()}");
        return response;
    }

    /// <summary>Waits until a finding on the status page contains the text.</summary>
    public static Task<JsonNode> WaitForFindingAsync(this HttpClient client, string text) => client.GetUntilAsync(
        "/api/status", status => status["findings"]!.ToJsonString().Contains(text, StringComparison.Ordinal));
}
