namespace Actors.Tallying;

/// <summary>
/// Staff commands for a reader. Each command changes only its own settings, so concurrent commands do not undo each
/// other. The result is the changed reader, or null if the reader does not exist.
/// </summary>
/// <remarks>
/// The same grain implements <see cref="IReaderGrain"/>. A new version of that interface would keep scans away from
/// older silos during an upgrade.
/// </remarks>
[Alias("actors.tallying.reader-admin"), Orleans.CodeGeneration.Version(1)]
public interface IReaderAdminGrain : IGrainWithStringKey
{
    /// <summary>Creates the reader. A reader that already exists in the same campaign is left unchanged.</summary>
    [Alias("create"), Idempotent]
    Task<SaveReaderStatus> CreateAsync(ReaderInfo reader);

    /// <summary>Sets the reader's name, gate and direction.</summary>
    [Alias("update"), Idempotent]
    Task<ReaderInfo?> UpdateAsync(string name, string? gate, ReaderDirection direction);

    /// <summary>Ends the reader's validity now, unless it has already ended.</summary>
    [Alias("end"), Idempotent]
    Task<ReaderInfo?> EndAsync();

    /// <summary>Removes the end of the reader's validity if it has passed.</summary>
    [Alias("reopen"), Idempotent]
    Task<ReaderInfo?> ReopenAsync();

    /// <summary>Creates a reader with the same settings and then ends this one.</summary>
    /// <returns>The replacement. A retry returns the same one, unless that has also ended.</returns>
    [Alias("replace"), Idempotent]
    Task<ReaderInfo?> ReplaceAsync();
}
