namespace Actors.Privacy;

/// <summary>Tracks data on other servers that a module deletes only after an erasure has completed.</summary>
public interface IRemoteErasures
{
    /// <summary>The warning that the console shows while <see cref="HasErasuresAsync"/> is true.</summary>
    LocalizableText PendingWarning { get; }

    /// <summary>The console's result message for an erasure that has left such data.</summary>
    LocalizableText ErasedMessage { get; }

    /// <summary>Returns whether the erasure of this kind of record can leave data to delete.</summary>
    bool Concerns(string kind);

    /// <summary>Returns whether a server can still have, or still produce, data of any erasure.</summary>
    Task<bool> HasErasuresAsync(CancellationToken cancellationToken);
}
