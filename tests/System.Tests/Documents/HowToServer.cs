namespace Actors.SystemTests.Documents;

/// <summary>A fixture that runs a freshly installed API process.</summary>
public sealed class HowToServer : IAsyncLifetime
{
    private ApiProcess? _api;

    /// <summary>The command-line arguments that differ from the defaults.</summary>
    public string[] Settings { get; init; } = [];

    public ApiProcess Api
    {
        get
        {
            Prerequisites.Require(Prerequisite.Shell);
            return _api!;
        }
    }

    public async ValueTask InitializeAsync()
    {
        if (!Prerequisites.AreMet(Prerequisite.Shell))
        {
            return;
        }

        _api = await ApiProcess.StartWithoutTokenAsync(TestContext.Current.CancellationToken, Settings);
        // The admin token is generated shortly after the API starts listening.
        await new Shell(Api.DataPath).RunAsync(
            "timeout 120 sh -c 'until [ -f admin-token ]; do sleep 0.1; done'",
            TestContext.Current.CancellationToken
        );
    }

    public ValueTask DisposeAsync() => _api?.DisposeAsync() ?? ValueTask.CompletedTask;
}
