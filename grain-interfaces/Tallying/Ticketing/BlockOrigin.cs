namespace Actors.Tallying;

/// <summary>What has blocked a ticket.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum BlockOrigin
{
    /// <summary>The ticket is not blocked, or the origin of its block was not recorded.</summary>
    Unknown = 0,

    /// <summary>Staff, an API client or a shop. No import lifts the block.</summary>
    Decision = 1,

    /// <summary>An import, which lifts the block when the ticket's row is valid again.</summary>
    Import = 2,
}
