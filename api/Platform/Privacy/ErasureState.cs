namespace Actors.Api.Privacy;

/// <summary>The state of an erasure.</summary>
public enum ErasureState
{
    /// <summary>No erasure is recorded. After an erasure request, it means that there is no such record.</summary>
    Unknown,
    Pending,

    /// <summary>Several attempts have failed. It is still being retried, and the record is withheld.</summary>
    Failing,
    Completed,

    /// <summary>Nothing was erased, because the record is the account of the last administrator.</summary>
    Refused,
}
