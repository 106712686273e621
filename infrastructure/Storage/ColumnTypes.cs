using System.Data;
using System.Data.Common;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Converts between .NET values and column values. Times are stored as 100 ns ticks since the Unix epoch. SQLite
/// stores UUIDs as 16 big-endian bytes.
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
        SqlMapper.AddTypeHandler(new UuidHandler());
        SqlMapper.AddTypeHandler(new TimeHandler());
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
    public static string Json<T>(T value) => JsonSerializer.Serialize(value, s_json);

    /// <summary>Deserializes a column that was written with <see cref="Json{T}(T)"/>.</summary>
    public static T FromJson<T>(string json) => JsonSerializer.Deserialize<T>(json, s_json)!;

    public static T? FromJsonOrNull<T>(string? json)
        where T : class => json is null ? null : FromJson<T>(json);

    private sealed class TimeHandler : SqlMapper.TypeHandler<DateTimeOffset>
    {
        public override void SetValue(IDbDataParameter parameter, DateTimeOffset value) =>
            parameter.Value = ToTicks(value);

        public override DateTimeOffset Parse(object value) => DateTimeOffset.UnixEpoch.AddTicks((long)value);
    }

    private sealed class UuidHandler : SqlMapper.TypeHandler<Guid>
    {
        public override void SetValue(IDbDataParameter parameter, Guid value) =>
            parameter.Value = parameter is SqliteParameter ? value.ToByteArray(bigEndian: true) : value;

        public override Guid Parse(object value) =>
            value is byte[] bytes ? new Guid(bytes, bigEndian: true) : (Guid)value;
    }

    // Reads by ordinal. Only AttendanceIndex and AttendanceStore still use them.
    public static T Json<T>(this DbDataReader row, int column) =>
        JsonSerializer.Deserialize<T>(row.GetString(column), s_json)!;

    public static T? GetJsonOrNull<T>(this DbDataReader row, int column)
        where T : class => row.IsDBNull(column) ? null : row.Json<T>(column);

    public static DateTimeOffset GetTime(this DbDataReader row, int column) =>
        DateTimeOffset.UnixEpoch.AddTicks(row.GetInt64(column));

    public static DateTimeOffset? GetTimeOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetTime(column);

    public static string? GetStringOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);

    public static long? GetInt64OrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetInt64(column);

    /// <summary>Reads a date that is stored as the number of days since 0001-01-01.</summary>
    public static DateOnly? GetDateOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : DateOnly.FromDayNumber(row.GetInt32(column));

    public static byte[] GetByteArray(this DbDataReader row, int column) => row.GetFieldValue<byte[]>(column);

    public static Guid GetUuid(this DbDataReader row, int column) =>
        row.GetValue(column) is byte[] bytes ? new Guid(bytes, bigEndian: true) : row.GetGuid(column);

    public static Guid? GetUuidOrNull(this DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetUuid(column);
}
