namespace Actors.Importing;

/// <summary>Whether a row is to be admitted. If its columns disagree, the highest value applies.</summary>
public enum RowStatus
{
    Valid,

    /// <summary>The ticket is unpaid, pending or blocked. It can still become valid, so it is never revoked.</summary>
    OnHold,

    /// <summary>The ticket is cancelled, refunded or rejected.</summary>
    Cancelled,

    /// <summary>The row depends on a question that has neither an answer nor a suggestion.</summary>
    Undecided,

    /// <summary>The row is treated as if it were not in the file.</summary>
    Skipped,
}
