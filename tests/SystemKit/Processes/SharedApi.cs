namespace Actors.SystemKit;

/// <summary>
/// An API process with default settings that tests share. A test must not stop it, and must use unique names for the
/// data that it creates.
/// </summary>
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

    private static async Task<ApiProcess> StartAsync()
    {
        var api = await ApiProcess.StartAsync(CancellationToken.None);
#pragma warning disable VSTHRD002 // The process exits when this handler returns, so it has to block.
        AppDomain.CurrentDomain.ProcessExit += (_, _) => api.DisposeAsync().AsTask().Wait();
#pragma warning restore VSTHRD002
        return api;
    }
}
