using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>Recognises a database of version 1.0.0 by the scripts that its journal lists.</summary>
internal static class Version1Journal
{
    private const string FirstScript = "tables/001-storage.sql";
    private const string LastScript = "tables/053-import-progress.sql";
    private const int ScriptCount = 50;

    /// <summary>Returns true for a database of version 1.0.0, and false for a later one.</summary>
    /// <param name="connection">A connection to a database that has the table <c>schemaversions</c>.</param>
    /// <exception cref="InvalidDataException">The database belongs to an older or unreleased version.</exception>
    public static bool IsVersion1(DbConnection connection)
    {
        var scripts = connection
            .Query<string>("SELECT scriptname FROM schemaversions WHERE scriptname LIKE 'tables/%'")
            .Order(StringComparer.Ordinal)
            .ToList();
        if (!scripts.Contains(FirstScript, StringComparer.Ordinal))
        {
            return false;
        }

        if (string.CompareOrdinal(scripts[^1], LastScript) > 0)
        {
            throw new InvalidDataException(
                "The database was written by an unreleased version of Actors, and was not modified. "
                    + "Only version 1.0.0 can be upgraded. Restore a backup of that version, or use an empty database."
            );
        }

        return scripts.Count == ScriptCount ? true : throw CreateOlderVersionException();
    }

    public static InvalidDataException CreateOlderVersionException() =>
        new(
            "The database was written by an old version of Actors, and was not modified. Only version 1.0.0 can be "
                + "upgraded. Run version 1.0.0 on this database first, then stop it and start this version."
        );
}
