using System.Buffers;
using System.Data.Common;
using System.Security.Cryptography;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.ApiKit;

/// <summary>What an installation has stored, read without the product's stores, to search for markers.</summary>
internal sealed class StoredData
{
    private const int ExcerptMargin = 80;

    private readonly List<(string Place, string Text)> _contents = [];
    private readonly Dictionary<string, int> _rowCounts = [];
    private readonly HashSet<string> _tableNames = [];
    private readonly HashSet<string> _textValues = [];

    public IReadOnlySet<string> TableNames => _tableNames;

    /// <summary>Returns the name under which a grain state's rows are counted and found.</summary>
    public static string GetStatePlace(string state) => $"grain state {state}";

    /// <summary>Reads the rows of the embedded database in a data folder, and the raw bytes of every file.</summary>
    public static async Task<StoredData> ReadDataFolderAsync(string folder)
    {
        var data = new StoredData();
        foreach (var name in (string[])[SqliteDatabase.TablesFileName, SqliteDatabase.StateFileName])
        {
            await using var database = SqliteDatabase.Connect(Path.Combine(folder, name), SqliteOpenMode.ReadOnly);
            await data.AddTablesAsync(
                database,
                "SELECT lower(name) FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'"
            );
        }

        await data.AddFilesAsync(folder);
        return data;
    }

    public void Add(string place, string text) => _contents.Add((place, text));

    /// <summary>Adds each table and each kind of grain state as a place of its own.</summary>
    public async Task AddTablesAsync(DbConnection database, string tableNamesSql)
    {
        foreach (var table in await database.QueryAsync<string>(tableNamesSql))
        {
            _tableNames.Add(table);
            var result = await database.QueryAsync<object>($"SELECT * FROM \"{table}\"");
            var rows = result.Cast<IDictionary<string, object?>>().ToList();
            AddRows(table, rows);
            if (table == "grain_state")
            {
                foreach (var states in rows.GroupBy(row => (string)row["grain_type"]!))
                {
                    AddRows(GetStatePlace(states.Key), [.. states]);
                }
            }
        }
    }

    /// <summary>Adds the name and the bytes of every file in a folder, at any depth.</summary>
    public async Task AddFilesAsync(string folder)
    {
        foreach (var file in new DirectoryInfo(folder).GetFiles("*", SearchOption.AllDirectories))
        {
            var name = Path.GetRelativePath(folder, file.FullName);
            Add($"file {name}", $"{name}\n{await ReadFileAsync(file)}");
        }
    }

    public int CountRows(string place) => _rowCounts.GetValueOrDefault(place);

    /// <summary>Returns each place that contains a marker in any encoding, with the text around it.</summary>
    public IEnumerable<(string Place, string Excerpt)> Find(string marker) =>
        FindAny(SearchValues.Create(GetSpellings(marker), StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns the texts in columns that contain a marker, such as the keys of rows.</summary>
    public IEnumerable<string> ListValues(string marker) =>
        _textValues.Where(value => value.Contains(marker, StringComparison.OrdinalIgnoreCase));

    /// <summary>Returns each place that contains the start of a value's SHA-256 hash, in hexadecimal.</summary>
    public IEnumerable<(string Place, string Excerpt)> FindHashes(IEnumerable<string> values)
    {
        var hashes = values.Select(value => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(value)), 0, 8));
        return FindAny(SearchValues.Create(hashes.ToArray(), StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns the tables in which a column has a value.</summary>
    public IEnumerable<(string Place, string Excerpt)> FindColumn(string column, object value) =>
        FindAny(SearchValues.Create([FormatColumn(column, value)], StringComparison.Ordinal));

    private static async Task<string> ReadFileAsync(FileInfo file)
    {
        try
        {
            // Lock files are empty and cannot be opened. SQLite's -shm file holds no rows, and Windows locks it.
            if (file.Length == 0 || file.Name.EndsWith("-shm", StringComparison.Ordinal))
            {
                return "";
            }

            await using var stream = file.Open(FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            using var reader = new StreamReader(stream, Encoding.Latin1, detectEncodingFromByteOrderMarks: false);
            return await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
        }
        catch (FileNotFoundException)
        {
            // The running installation deleted the file after it was listed.
            return "";
        }
    }

    private static string FormatColumn(string column, object? value) =>
        $"<{column}={(value is byte[] bytes ? Encoding.Latin1.GetString(bytes) : value)}>";

    /// <summary>Returns a marker's encodings, each also JSON-escaped and in the hexadecimal of a dump.</summary>
    private static string[] GetSpellings(string marker)
    {
        var encoded = (
            from text in new[] { marker, marker.ToUpperInvariant() }
            from encoding in new[] { Encoding.UTF8, Encoding.Unicode }
            from spelling in Encode(encoding.GetBytes(text))
            select spelling
        ).ToList();
        var escaped = encoded.Union(encoded.Select(text => JsonEncodedText.Encode(text).Value)).ToList();
        return [.. escaped.Union(escaped.Select(text => Convert.ToHexString(Encoding.Latin1.GetBytes(text))))];
    }

    /// <summary>
    /// Returns bytes as they are, in Base64, and in the Base45 of QR codes. These encode groups of three and two bytes,
    /// so the result depends on where the bytes start in a group.
    /// </summary>
    private static IEnumerable<string> Encode(byte[] bytes)
    {
        yield return Encoding.Latin1.GetString(bytes);
        for (var start = 0; start < 3; start++)
        {
            yield return Convert.ToBase64String(GetWholeGroups(bytes, start, groupSize: 3));
            yield return Base45.Encode(GetWholeGroups(bytes, start, groupSize: 2));
        }
    }

    private static byte[] GetWholeGroups(byte[] bytes, int start, int groupSize) =>
        bytes[start..^((bytes.Length - start) % groupSize)];

    private void AddRows(string place, List<IDictionary<string, object?>> rows)
    {
        _rowCounts[place] = rows.Count;
        _textValues.UnionWith(rows.SelectMany(row => row.Values).OfType<string>());
        var columns = rows.SelectMany(row => row).Select(column => FormatColumn(column.Key, column.Value));
        Add(place, string.Concat(columns));
    }

    private IEnumerable<(string Place, string Excerpt)> FindAny(SearchValues<string> values)
    {
        foreach (var (place, text) in _contents)
        {
            var index = text.AsSpan().IndexOfAny(values);
            if (index >= 0)
            {
                var excerpt = text[Math.Max(0, index - ExcerptMargin)..Math.Min(text.Length, index + ExcerptMargin)];
                yield return (place, string.Concat(excerpt.Where(character => !char.IsControl(character))));
            }
        }
    }
}
