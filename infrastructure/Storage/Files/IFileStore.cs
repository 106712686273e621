namespace Actors.Storage;

/// <summary>Stores the content of uploaded files where every process can access it.</summary>
public interface IFileStore
{
    /// <summary>
    /// The folder for the temporary (spool) files of uploads in progress. If the store is itself a folder, the spool
    /// folder is on the same disk, so that saving a file only renames it.
    /// </summary>
    string SpoolFolder { get; }

    /// <summary>Moves a spooled file into the store under a new, unique name.</summary>
    /// <remarks>The content is durable when the task completes, and must not be opened before then.</remarks>
    ValueTask SaveAsync(string name, string path, CancellationToken cancellationToken);

    /// <summary>Opens stored content. Returns null if it does not exist.</summary>
    ValueTask<Stream?> OpenAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes stored content if it exists.</summary>
    ValueTask DeleteAsync(string name, CancellationToken cancellationToken);

    /// <summary>Deletes content saved before a given time.</summary>
    /// <returns>The number of deleted items.</returns>
    ValueTask<int> DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken);
}
