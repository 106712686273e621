namespace Actors.SystemTests.Notifications;

/// <summary>A notification fixture that runs the API as a child process.</summary>
internal sealed class PushProcess : PushFixture
{
    public ApiProcess Process { get; private set; } = null!;

    public static async Task<PushProcess> StartAsync()
    {
        var api = new PushProcess();
        await api.InitializeAsync();
        return api;
    }

    public Task RestartAsync() => Process.RestartAsync(TestContext.Current.CancellationToken, CommandLineSettings);

    protected override async Task<Uri> StartApiAsync()
    {
        Process = await ApiProcess.StartAsync(TestContext.Current.CancellationToken, CommandLineSettings);
        return Process.BaseAddress;
    }

    protected override ValueTask StopApiAsync() => Process.DisposeAsync();
}
