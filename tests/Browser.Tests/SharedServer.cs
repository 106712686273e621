using Actors.Browser.Tests;

[assembly: AssemblyFixture(typeof(SharedServer))]

namespace Actors.Browser.Tests;

/// <summary>
/// One API with default settings, shared by the tests that only change their own campaign. A test that sends a wrong
/// token, PIN or link needs its own API from <see cref="TestApi"/>, because all browsers share one IP address and
/// therefore one rate limit.
/// </summary>
public sealed class SharedServer : IAsyncLifetime
{
    private ApiServer _api = null!;

    public static async Task<ApiServer> GetAsync() => (await TestContext.Current.GetFixture<SharedServer>())!._api;

    public async ValueTask InitializeAsync() => _api = await TestApi.StartAsync();

    public ValueTask DisposeAsync() => _api.DisposeAsync();
}
