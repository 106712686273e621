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

    /// <summary>The ticket is cancelled in the file and has no valid QR code to revoke.</summary>
    Cancelled,

    /// <summary>The ticket is cancelled in the file, and the import revokes its QR code.</summary>
    Revoked,
    Refused,
}
