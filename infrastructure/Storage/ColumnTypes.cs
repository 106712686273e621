using System.Data;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Converts between .NET values and column values. Times are stored as 100 ns ticks since the Unix epoch, and days
/// as text such as 2027-03-31. SQLite stores UUIDs as 16 big-endian bytes.
/// </summary>
public static class ColumnTypes
{
    private static readonly JsonSerializerOptions s_json = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static void Register()
    {
        // Dapper's built-in type maps take precedence over type handlers, so remove them first.
        SqlMapper.RemoveTypeMap(typeof(Guid));
        SqlMapper.RemoveTypeMap(typeof(DateTimeOffset));
        SqlMapper.RemoveTypeMap(typeof(DateOnly));
        SqlMapper.RemoveTypeMap(typeof(DateOnly?));
        SqlMapper.AddTypeHandler(new UuidHandler());
        SqlMapper.AddTypeHandler(new TimeHandler());
        SqlMapper.AddTypeHandler(new DayHandler());
    }

    /// <summary>Converts a time to its column value, in ticks since the Unix epoch.</summary>
    public static long ToTicks(DateTimeOffset time) => time.UtcTicks - DateTimeOffset.UnixEpoch.Ticks;

    /// <summary>Converts an optional time to its column value, in ticks since the Unix epoch.</summary>
    public static long? ToTicks(DateTimeOffset? time) => time is { } known ? ToTicks(known) : null;

    /// <summary>
    /// Encodes bytes in the format that <see cref="Tables.JsonRowsSql"/> expects for a <c>bytea</c> column.
    /// </summary>
    public static string ToByteaHex(ReadOnlySpan<byte> bytes) => @"\x" + Convert.ToHexString(bytes);

    /// <summary>Serializes a value to JSON with snake_case property names, which match column names.</summary>
    public static string ToJson<T>(T value)
    {
        if (value is not System.Collections.IEnumerable)
        {
            return JsonSerializer.Serialize(value, s_json);
        }

        // A list can have megabytes. Serializing to a string rents buffers of that size, which each thread then keeps.
        using var json = new MemoryStream();
        JsonSerializer.Serialize(json, value, s_json);
        return Encoding.UTF8.GetString(json.GetBuffer(), 0, (int)json.Length);
    }

    /// <summary>Deserializes a column that was written with <see cref="ToJson{T}(T)"/>.</summary>
    public static T FromJson<T>(string json) => JsonSerializer.Deserialize<T>(json, s_json)!;

    /// <summary>Deserializes the UTF-8 content of a column that was written with <see cref="ToJson{T}(T)"/>.</summary>
    public static T FromJson<T>(ReadOnlySpan<byte> json) => JsonSerializer.Deserialize<T>(json, s_json)!;

    public static T? FromJsonOrNull<T>(string? json)
        where T : class => json is null ? null : FromJson<T>(json);

    private sealed class TimeHandler : SqlMapper.TypeHandler<DateTimeOffset>
    {
        public override void SetValue(IDbDataParameter parameter, DateTimeOffset value) =>
            parameter.Value = ToTicks(value);

        public override DateTimeOffset Parse(object value) => DateTimeOffset.UnixEpoch.AddTicks((long)value);
    }

    private sealed class DayHandler : SqlMapper.TypeHandler<DateOnly>
    {
        public override void SetValue(IDbDataParameter parameter, DateOnly value) =>
            parameter.Value = value.ToString("O", CultureInfo.InvariantCulture);

        public override DateOnly Parse(object value) =>
            DateOnly.ParseExact((string)value, "O", CultureInfo.InvariantCulture);
    }

    private sealed class UuidHandler : SqlMapper.TypeHandler<Guid>
    {
        public override void SetValue(IDbDataParameter parameter, Guid value) =>
            parameter.Value = parameter is SqliteParameter ? value.ToByteArray(bigEndian: true) : value;

        public override Guid Parse(object value) =>
            value is byte[] bytes ? new Guid(bytes, bigEndian: true) : (Guid)value;
    }
}
