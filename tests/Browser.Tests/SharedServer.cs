using Actors.Browser.Tests;

[assembly: AssemblyFixture(typeof(SharedServer))]

namespace Actors.Browser.Tests;

/// <summary>An in-process API with default settings, shared by the tests that change only their own campaign.</summary>
/// <remarks>
/// A test that sends a wrong token, PIN or link must start its own API with <see cref="TestApi"/>. Wrong attempts are
/// rate limited per IP address, and all tests have the same address.
/// </remarks>
public sealed class SharedServer : IAsyncLifetime
{
    private ApiServer _api = null!;

    public static async Task<ApiServer> GetAsync() => (await TestContext.Current.GetFixture<SharedServer>())!._api;

    public async ValueTask InitializeAsync() => _api = await TestApi.StartAsync();

    public ValueTask DisposeAsync() => _api.DisposeAsync();
}
