namespace Actors.Privacy;

/// <summary>The recordings on other servers, which are deleted only after an erasure has completed.</summary>
public interface IErasedRecordings
{
    /// <summary>Returns whether the erasure of this kind of record can leave recordings to delete.</summary>
    bool Concerns(string kind);

    /// <summary>Returns whether a server can still have, or still produce, a recording of any erasure.</summary>
    Task<bool> HasErasuresAsync(CancellationToken cancellationToken);
}
