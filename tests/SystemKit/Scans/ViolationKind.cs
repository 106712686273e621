namespace Actors.SystemKit;

/// <summary>The kinds of correctness error that a fault test can find.</summary>
internal enum ViolationKind
{
    /// <summary>An acknowledged scan is not in the log.</summary>
    LostWrite,

    /// <summary>A scan is in the log more than once.</summary>
    StoredTwice,

    /// <summary>A certificate was admitted more often than the entry policy allows.</summary>
    DoubleFirst,

    /// <summary>A scan's outcome or answer changed on a retry, or differs from the one in the scan log.</summary>
    OutcomeChanged,

    /// <summary>Any other answer that contradicts the entry rules, such as a refusal without a reason.</summary>
    WrongAnswer,

    /// <summary>A zone's statistics differ from the counts that its scans imply.</summary>
    WrongCount,

    /// <summary>The list of conflicts differs from the conflicts that the scans imply.</summary>
    WrongConflict,

    /// <summary>A response was neither a success nor a retryable error.</summary>
    BadResponse,

    /// <summary>No response arrived within 15 seconds, which is the reader page's timeout.</summary>
    NoResponse,
}
