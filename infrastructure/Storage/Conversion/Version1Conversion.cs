using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>The parts of the conversion from version 1.0.0 that SQLite and PostgreSQL share.</summary>
internal static partial class Version1Conversion
{
    /// <summary>Runs the named SQL files of this folder, in the connection's open transaction.</summary>
    public static void RunScripts(DbConnection connection, params string[] names)
    {
        foreach (var name in names)
        {
            using var script = new StreamReader(
                typeof(Version1Conversion).Assembly.GetManifestResourceStream($"conversion/{name}")!
            );
            connection.Execute(script.ReadToEnd(), commandTimeout: 0);
        }
    }

    /// <summary>The conversion cannot be undone, so it is never the side effect of a command.</summary>
    public static InvalidDataException CreateNotConvertedException() =>
        new(
            "The database was written by version 1.0.0, and was not modified. Run this command with that version, "
                + "or stop it and start this version once, which converts the database."
        );

    [LoggerMessage(Level = LogLevel.Information, Message = "Converting the database from version 1.0.0.")]
    public static partial void LogConverting(ILogger logger);
}
