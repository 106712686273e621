using System.CommandLine;

namespace Actors.Api.Cli;

/// <summary>
/// A module's command that uses the settings and services. No host is started, so it cannot call grains.
/// </summary>
public abstract class ServiceCommand(string name, string description) : Command(name, description)
{
    /// <summary>Runs the command and returns the exit code.</summary>
    /// <param name="lacksDatabase">True if the embedded database does not exist. Using a store would create it.</param>
    public abstract Task<int> RunAsync(IServiceProvider services, bool lacksDatabase);
}
