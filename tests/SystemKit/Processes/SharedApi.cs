namespace Actors.SystemKit;

/// <summary>One api for all tests of a process that neither stop it nor set anything; what they make has names of its own.</summary>
public static class SharedApi
{
    private static readonly Lock s_lock = new();
    private static Task<ApiProcess>? s_api;

    public static Task<ApiProcess> GetAsync()
    {
        lock (s_lock)
        {
            return s_api ??= StartAsync();
        }
    }

    /// <summary>The slug of a campaign that no other test has.</summary>
    public static string NewCampaign() => $"concert-{Guid.NewGuid():N}";

    private static async Task<ApiProcess> StartAsync()
    {
        var api = await ApiProcess.StartAsync(CancellationToken.None);
#pragma warning disable VSTHRD002 // the process ends with this handler
        AppDomain.CurrentDomain.ProcessExit += (_, _) => api.DisposeAsync().AsTask().Wait();
#pragma warning restore VSTHRD002
        return api;
    }
}
