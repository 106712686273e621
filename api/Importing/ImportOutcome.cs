namespace Actors.Api.Importing;

/// <summary>The outcome of importing a row.</summary>
public enum ImportOutcome
{
    New,
    Updated,
    Unchanged,

    /// <summary>
    /// The row was imported as a print member. It replaces any member with the same union or student number.
    /// </summary>
    Accepted,

    /// <summary>The file marks the ticket as cancelled, unpaid or blocked, and it has no valid certificate.</summary>
    Cancelled,

    /// <summary>The file marks the ticket as cancelled, and the import revokes its certificate.</summary>
    Revoked,
    Refused,
}
