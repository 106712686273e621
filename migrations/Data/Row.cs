namespace Actors.Migrations;

/// <summary>A row of a query. It stays valid after the query has moved on.</summary>
internal sealed class Row(Dictionary<string, int> ordinals, object[] values)
{
    /// <summary>The value as the database returned it, or null. Use it to copy a column.</summary>
    public object? this[string column] => values[ordinals[column]] is not DBNull and var value ? value : null;

    /// <summary>Returns a column's value, converted in the same way on both databases.</summary>
    /// <typeparam name="T">
    /// A number, <see cref="bool"/>, <see cref="string"/>, bytes, <see cref="Guid"/>, <see cref="DateTimeOffset"/> for
    /// ticks since the Unix epoch, or a <see cref="JsonNode"/>. It must be nullable if the column can be NULL.
    /// </typeparam>
    public T Get<T>(string column) => Convert<T>(this[column]);

    public static T Convert<T>(object? value)
    {
        if (value is T same)
        {
            return same;
        }

        if (value is null or DBNull)
        {
            return default(T) is null ? default! : throw new InvalidDataException("A required value is NULL.");
        }

        var type = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
        var isJson = type.IsAssignableTo(typeof(JsonNode));
        return (T)(
            value switch
            {
                byte[] bytes when type == typeof(Guid) => new Guid(bytes, bigEndian: true),
                byte[] bytes when type == typeof(string) => Encoding.UTF8.GetString(bytes),
                byte[] bytes when isJson => JsonNode.Parse(bytes)!,
                string text when isJson => JsonNode.Parse(text)!,
                long ticks when type == typeof(DateTimeOffset) => DateTimeOffset.UnixEpoch.AddTicks(ticks),
                _ => System.Convert.ChangeType(value, type, CultureInfo.InvariantCulture),
            }
        );
    }
}
