namespace Actors.Api.Tests.Support;

/// <summary>Waits for the result of background work.</summary>
internal static class Polling
{
    /// <summary>Reads a route until its response meets the condition, and fails with the last response.</summary>
    public static async Task<JsonNode> GetUntilAsync(
        this HttpClient client, string path, Func<JsonNode, bool> condition)
    {
        var stop = TestContext.Current.CancellationToken;
        var started = TimeProvider.System.GetTimestamp();
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (true)
        {
            var response = (await client.GetFromJsonAsync<JsonNode>(path, stop))!;
            if (condition(response))
            {
                return response;
            }

            var hasTimeLeft = TimeProvider.System.GetElapsedTime(started) < TimeSpan.FromSeconds(25);
            Assert.True(hasTimeLeft, $"{path} still returns {response.ToJsonString()}");
            await timer.WaitForNextTickAsync(stop);
        }
    }

    /// <summary>Waits until a finding on the status page contains the text.</summary>
    public static Task<JsonNode> WaitForFindingAsync(this HttpClient client, string text) => client.GetUntilAsync(
        "/api/status", status => status["findings"]!.ToJsonString().Contains(text, StringComparison.Ordinal));
}
