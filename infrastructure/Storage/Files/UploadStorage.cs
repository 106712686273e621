namespace Actors.Storage;

/// <summary>Describes where the files of <see cref="IFileStore"/> are kept.</summary>
/// <param name="ContentTable">The table with a row for each file that is stored in the database.</param>
/// <param name="ChunkTable">The table with the bytes of those files.</param>
/// <param name="CountExpectedSql">A query for the number of files that should exist at the time <c>@at</c>.</param>
/// <param name="GetFolder">Reads the configured upload folder from the settings. Returns null for the default.</param>
public sealed record UploadStorage(
    string ContentTable,
    string ChunkTable,
    string CountExpectedSql,
    Func<IServiceProvider, string?> GetFolder
)
{
    /// <summary>Returns null if none of the modules has uploads.</summary>
    public static UploadStorage? Find(IEnumerable<ModuleSchema> modules) =>
        modules.SingleOrDefault(module => module.Uploads is not null)?.Uploads;
}
