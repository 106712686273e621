namespace Actors.Api.Cli;

/// <summary>Checks the data folder before a command uses it.</summary>
public static class DataFolder
{
    public const string WrongFolderAdvice =
        "Run this command as the same user as Actors, and with the same Data:Path or ConnectionStrings:Actors.";

    /// <summary>Returns whether the embedded database is configured but does not exist.</summary>
    public static bool LacksDatabase(IServiceCollection settings) =>
        settings.GetSettings<ConnectionStringsOptions>().Actors is null
        && !SqliteDataFolder.HasDatabase(settings.GetSettings<DataOptions>().FullPath);

    /// <summary>Stops a command that would otherwise create an empty database in a mistyped folder.</summary>
    public static void ThrowIfDatabaseMissing(IServiceCollection settings)
    {
        if (LacksDatabase(settings))
        {
            var folder = settings.GetSettings<DataOptions>().FullPath;
            throw new InvalidDataException($"There is no database in {folder}. {WrongFolderAdvice}");
        }
    }

    /// <summary>Creates the folder if it is missing, and throws if it cannot be written to.</summary>
    public static void EnsureWritable(DataOptions data)
    {
        try
        {
            OwnerOnlyFile.CreateFolder(data.FullPath);
            File.Create(
                    Path.Combine(data.FullPath, $".probe-{Environment.ProcessId}"),
                    bufferSize: 1,
                    FileOptions.DeleteOnClose
                )
                .Dispose();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new IOException(
                $"The data folder {data.FullPath} cannot be written to (setting Data:Path).",
                exception
            );
        }
    }
}
