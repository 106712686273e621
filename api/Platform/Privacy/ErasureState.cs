namespace Actors.Api.Privacy;

/// <summary>The state of an erasure.</summary>
public enum ErasureState
{
    /// <summary>No erasure is recorded. After an erasure request, it means that there is no such record.</summary>
    Unknown,
    Pending,

    /// <summary>Several attempts have failed. It is still being retried.</summary>
    Failing,
    Completed,
}
