namespace Actors.Operations;

/// <summary>The role of a process.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum ProcessRole
{
    /// <summary>The API and the silo run in one process.</summary>
    Standalone = 0,
    Api = 1,
    Silo = 2,
}
