namespace Actors.Operations;

/// <summary>The role of a process. The numbers are stored: never renumber them.</summary>
public enum ProcessRole
{
    /// <summary>The API and the silo run in one process.</summary>
    Standalone = 0,
    Api = 1,
    Silo = 2,
}
