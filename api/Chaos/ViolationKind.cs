namespace Actors.Api.Chaos;

/// <summary>The kinds of correctness error that a fault test can find.</summary>
internal enum ViolationKind
{
    /// <summary>An acknowledged scan is not in the log.</summary>
    LostWrite,

    /// <summary>A scan is in the log more than once.</summary>
    StoredTwice,

    /// <summary>Two scans of one certificate both had the outcome "first".</summary>
    DoubleFirst,

    /// <summary>A scan's outcome changed on a retry, or differs from the outcome in the scan log.</summary>
    OutcomeChanged,

    /// <summary>A response was neither a success nor a retryable error.</summary>
    BadResponse,

    /// <summary>No response arrived within 15 seconds, which is the reader page's timeout.</summary>
    NoResponse,
}
