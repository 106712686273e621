namespace Actors.Tallying.Sources;

/// <summary>What a bulk action did to one ticket.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum BulkOutcome
{
    Pending = 0,
    Done = 1,

    /// <summary>The ticket was already in the requested state.</summary>
    Unchanged = 2,

    /// <summary>A rule forbids the change.</summary>
    Refused = 3,

    /// <summary>The action gave up on the ticket, which may or may not have been changed.</summary>
    Failed = 4,
}
