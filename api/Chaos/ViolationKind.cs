namespace Actors.Api.Chaos;

/// <summary>The ways in which an invariant can be violated.</summary>
internal enum ViolationKind
{
    /// <summary>An acknowledged scan is not in the log.</summary>
    LostWrite,

    /// <summary>A scan is in the log more than once.</summary>
    StoredTwice,

    /// <summary>Two scans of one certificate both had the outcome "first".</summary>
    DoubleFirst,

    /// <summary>A scan returned different outcomes, or an outcome other than the stored one.</summary>
    OutcomeChanged,

    /// <summary>A response was neither a success nor a retryable error.</summary>
    BadResponse,

    /// <summary>No response arrived within the reader page's timeout.</summary>
    NoResponse,
}
