namespace Actors.Storage;

/// <summary>Inspects a data folder without creating or opening anything.</summary>
public static class SqliteDataFolder
{
    /// <summary>Returns whether the folder holds an embedded database, even an incomplete one.</summary>
    public static bool HasDatabase(string folder) =>
        SqliteDatabase
            .FileNames.Append(SqliteDatabase.RestoreMarkerFileName)
            .Any(name => File.Exists(Path.Combine(folder, name)));
}
