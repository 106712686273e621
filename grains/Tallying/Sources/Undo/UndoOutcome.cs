namespace Actors.Tallying.Sources;

/// <summary>What undoing an import does to a ticket or, from <see cref="Scanned"/> on, why it keeps it.</summary>
public enum UndoOutcome
{
    /// <summary>The import did not reach the ticket, or its change has been undone already.</summary>
    Unchanged,
    Removed,
    Restored,

    /// <summary>The holder of a ticket that the import revoked or transferred gets a new code.</summary>
    Reissued,

    /// <summary>The ticket was scanned, or its holder was ticked in the register.</summary>
    Scanned,
    Mailed,
    Edited,
    Erased,

    /// <summary>The ticket would return to an event or a session that was called off or deleted.</summary>
    Unscheduled,
}
