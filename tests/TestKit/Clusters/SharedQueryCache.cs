using System.Runtime.CompilerServices;
using Dapper;

namespace Actors.TestKit;

/// <summary>
/// Lets all SQLite databases share Dapper's cache. Dapper generates code for each query and connection string, and
/// every test has a database of its own.
/// </summary>
internal static class SharedQueryCache
{
    private const string SqlitePrefix = "Data Source=";

#pragma warning disable CA2255 // The comparer must be set before the first query of any test.
    [ModuleInitializer]
#pragma warning restore CA2255
    internal static void Install() =>
        SqlMapper.ConnectionStringComparer = EqualityComparer<string>.Create(
            (one, other) => GetKey(one) == GetKey(other),
            connection => StringComparer.Ordinal.GetHashCode(GetKey(connection))
        );

    private static string GetKey(string? connection) =>
        connection is null || connection.StartsWith(SqlitePrefix, StringComparison.Ordinal) ? "" : connection;
}
