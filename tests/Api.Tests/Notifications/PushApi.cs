namespace Actors.Api.Tests.Notifications;

/// <summary>The API in this process, with a push service double.</summary>
public sealed class PushApi : PushFixture
{
    private ApiServer _server = null!;

    protected override async Task<Uri> StartApiAsync()
    {
        _server = await ApiServer.StartAsync(Settings);
        return _server.BaseAddress;
    }

    protected override ValueTask StopApiAsync() => _server.DisposeAsync();
}
