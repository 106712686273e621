namespace Actors.Tallying.Ticketing;

/// <summary>What an import does to an existing ticket.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum ImportAction
{
    /// <summary>The ticket stays as it is, and only its baseline changes.</summary>
    Match = 0,
    Update = 1,
    Block = 2,
    Revoke = 3,
    Transfer = 4,
}
