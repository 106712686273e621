using Npgsql;

namespace Actors.Migrations;

/// <summary>Inserts rows with <c>COPY</c> in CSV format, which needs no column types.</summary>
internal static class PostgresCopy
{
    public static void Write(
        NpgsqlConnection connection,
        string table,
        string columns,
        IEnumerable<IEnumerable<object>> rows
    )
    {
        using var writer = connection.BeginTextImport($"COPY {table} ({columns}) FROM STDIN (FORMAT csv)");
        foreach (var row in rows)
        {
            writer.Write(string.Join(',', row.Select(Format)));
            writer.Write('\n');
        }
    }

    /// <summary>An empty field is NULL unless it is quoted.</summary>
    private static string Format(object value) =>
        value switch
        {
            DBNull => "",
            string text => $"\"{text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
            byte[] bytes => $@"\x{Convert.ToHexString(bytes)}",
            DateTime time => time.ToString("O", CultureInfo.InvariantCulture),
            _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
        };
}
