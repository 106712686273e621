namespace Actors.ApiKit;

/// <summary>
/// An API with default settings that all tests can share. A test class receives it as a constructor parameter. A test
/// needs its own API instead if it counts all records, injects faults or reaches a rate limit. The API starts on first
/// use, so that a run of pure tests does not wait for it.
/// </summary>
public sealed class SharedApiFactory : TallyApi
{
    public SharedApiFactory()
    {
        // Raise the limit on failed attempts, because all tests come from one IP address.
        Settings["Limits:Misses"] = "1000000";

        // All tests also share one token.
        Settings["Limits:Exports"] = "1000000";

        // The double of pretix listens on the loopback address.
        Settings["Webhooks:InternalHosts"] = "127.0.0.1";
    }
}
