using Actors.Api.Operations;
using Actors.Api.Settings;

namespace Actors.ApiKit;

/// <summary>Reads the history of the status page, without waiting for the timers of the jobs that write it.</summary>
internal static class StatusHistory
{
    /// <summary>Tests start without it. Call this after the first requests, which a busy machine makes slow.</summary>
    public static void DetectSlowRequests(this IServiceProvider api) =>
        api.GetRequiredService<LimitsOptions>().SlowAfter = new LimitsOptions().SlowAfter;

    /// <summary>Waits until the history has a finding whose JSON contains the text, and returns that finding.</summary>
    public static async Task<JsonNode> WaitForHistoryAsync(this IServiceProvider api, HttpClient client, string text)
    {
        JsonNode? page = null;
        JsonNode? found = null;
        await Eventually.TrueAsync(
            async () =>
            {
                await api.RunJobAsync<SlowRequestReporter>();
                await api.RunJobAsync<StatusPoller>();
                await api.RunJobAsync<FindingRecorder>();
                page = await client.GetFromJsonAsync<JsonNode>(
                    "/api/status/history",
                    TestContext.Current.CancellationToken
                );
                found = page!["items"]!
                    .AsArray()
                    .FirstOrDefault(item => item!.ToJsonString().Contains(text, StringComparison.Ordinal));
                return found is not null;
            },
            () => $"the history is {page?.ToJsonString()}"
        );
        return found!;
    }
}
