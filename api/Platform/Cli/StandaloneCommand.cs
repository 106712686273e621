using System.CommandLine;

namespace Actors.Api.Cli;

/// <summary>A module's command that runs before the settings are read, so it works even if they are invalid.</summary>
public abstract class StandaloneCommand(string name, string description) : Command(name, description)
{
    /// <summary>Runs the command and returns the exit code.</summary>
    public abstract int Run();
}
