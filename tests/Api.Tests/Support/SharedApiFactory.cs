using Actors.Api.Tests.Tallying;

[assembly: AssemblyFixture(typeof(SharedApiFactory))]

namespace Actors.Api.Tests.Support;

/// <summary>
/// One API with default settings for the whole assembly. A test class takes it as a constructor parameter. Tests that
/// count global records, inject faults or exhaust a limiter need an API of their own.
/// </summary>
public sealed class SharedApiFactory : TallyApi, IAsyncLifetime
{
    public async ValueTask InitializeAsync()
    {
        // Raise the limit on failed attempts, because all tests come from one IP address.
        Settings["Limits:Misses"] = "1000000";
        await StartAsync();
    }
}
