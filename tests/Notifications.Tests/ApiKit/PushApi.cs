namespace Actors.ApiKit;

/// <summary>A notification fixture that runs the API in the test process.</summary>
public sealed class PushApi : PushFixture
{
    private ApiServer _server = null!;

    public IServiceProvider Services => _server.Services;

    protected override async Task<Uri> StartApiAsync()
    {
        _server = await ApiServer.StartAsync(
            services =>
            {
                var options = services.GetSettings<PushOptions>();
                options.RetryDelay = TimeSpan.FromMilliseconds(50);
                options.SweepInterval = TimeSpan.FromMilliseconds(500);
            },
            CommandLineSettings
        );
        return _server.BaseAddress;
    }

    protected override ValueTask StopApiAsync() => _server.DisposeAsync();
}
