namespace Actors.Importing;

/// <summary>The outcome of importing a row.</summary>
public enum ImportOutcome
{
    New,
    Updated,

    /// <summary>The ticket goes to another person. Its certificate is revoked and replaced.</summary>
    Transferred,
    Unchanged,

    /// <summary>The file marks the ticket as cancelled, unpaid or blocked, and it has no valid certificate.</summary>
    Cancelled,

    /// <summary>The file marks the ticket as cancelled, and the import revokes its certificate.</summary>
    Revoked,
    Refused,

    /// <summary>The file says that the record is no longer valid, and the import blocks it.</summary>
    Blocked,

    /// <summary>The row is left out because of the answer to a question, for example as a total.</summary>
    Skipped,

    /// <summary>The outcome depends on an open question. This occurs only in a preview.</summary>
    Undecided,
}
