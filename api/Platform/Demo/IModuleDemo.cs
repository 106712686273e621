namespace Actors.Api.Demo;

/// <summary>A module's part of the <c>demo</c> command, and its simulators of external services.</summary>
public interface IModuleDemo
{
    /// <summary>
    /// Creates sample data through the HTTP API, and returns the links to print. It may run repeatedly.
    /// </summary>
    Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo);

    /// <summary>
    /// Registers the simulators. It is called only in a process that serves HTTP in single-node mode.
    /// </summary>
    void AddSimulators(IServiceCollection services) { }

    /// <summary>Adds middleware that runs before routing, to hide the routes of a disabled simulator.</summary>
    void UseSimulators(WebApplication app) { }

    /// <summary>Maps the pages of the simulators that were registered.</summary>
    void MapSimulators(WebApplication app) { }
}

/// <summary>What a module needs to create its sample data.</summary>
/// <param name="Url">The base URL for links, without a trailing slash.</param>
public sealed record DemoContext(DemoApiClient Server, string Url, DemoLinks Links, DateTimeOffset Now);

/// <summary>A line that the <c>demo</c> command prints, and the links below it.</summary>
public sealed record DemoSection(string Title, IReadOnlyList<(string Url, string Text)> Links);
