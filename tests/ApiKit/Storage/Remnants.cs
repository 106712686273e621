using Dapper;

namespace Actors.ApiKit;

/// <summary>Leaves the remnants of deleted rows in a database, and finds them in raw files.</summary>
internal static class Remnants
{
    public const string Marker = "Zyxwvut";

    /// <summary>Writes and deletes a table row and a grain's state.</summary>
    public static async Task LeaveAsync(IServiceProvider services)
    {
        var cancellation = TestContext.Current.CancellationToken;
        var text = string.Concat(Enumerable.Repeat(Marker, 5_000));
        var tables = services.GetRequiredService<Tables>();
        await tables.WriteAsync(
            "INSERT INTO setting (name, value) VALUES ('remnant', @value)",
            new { value = Encoding.UTF8.GetBytes(text) },
            cancellation
        );
        await tables.WriteAsync("DELETE FROM setting WHERE name = 'remnant'", parameters: null, cancellation);

        await using var state = await services
            .GetRequiredService<OrleansDatabase>()
            .Source.OpenConnectionAsync(cancellation);
        await state.ExecuteAsync(
            "INSERT INTO grain_state VALUES ('actors', 'remnant', 0, 0, 'k', @payload, 1)",
            new { payload = JsonSerializer.Serialize(text) }
        );
        await state.ExecuteAsync("DELETE FROM grain_state WHERE grain_type = 'remnant'");
    }

    /// <summary>Returns the names of the database files and logs in a folder that contain a remnant.</summary>
    public static List<string> FindFiles(string folder) =>
        [
            .. SqliteDatabase.FileNames.Where(name =>
                !name.EndsWith("-shm", StringComparison.Ordinal) && HasMarker(Path.Combine(folder, name))
            ),
        ];

    private static bool HasMarker(string path)
    {
        if (!File.Exists(path))
        {
            return false;
        }

        using var reader = new StreamReader(
            new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite),
            Encoding.Latin1
        );
        return reader.ReadToEnd().Contains(Marker, StringComparison.Ordinal);
    }
}
