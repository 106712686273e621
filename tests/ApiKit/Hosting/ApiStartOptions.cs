namespace Actors.ApiKit;

/// <summary>How to start an API in the test process.</summary>
/// <param name="ConfigureServices">Runs after the product has registered its services.</param>
/// <param name="UsesKestrel">Whether the API listens on a port instead of using <c>TestServer</c>.</param>
internal sealed record ApiStartOptions(
    IReadOnlyDictionary<string, string> Settings,
    Action<IServiceCollection> ConfigureServices,
    bool UsesKestrel
);
