using Actors.Browser.Tests;

[assembly: AssemblyFixture(typeof(SharedServer))]

namespace Actors.Browser.Tests;

/// <summary>
/// One API with default settings for the tests that only work in a campaign of their own. All browsers connect from
/// the same address, so a test that sends a wrong token, PIN or link needs its own server from <see cref="TestApi"/>.
/// </summary>
public sealed class SharedServer : IAsyncLifetime
{
    private ApiServer _api = null!;

    public static async Task<ApiServer> GetAsync() => (await TestContext.Current.GetFixture<SharedServer>())!._api;

    public async ValueTask InitializeAsync() => _api = await TestApi.StartAsync();

    public ValueTask DisposeAsync() => _api.DisposeAsync();
}
