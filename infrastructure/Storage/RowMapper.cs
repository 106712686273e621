using System.Data.Common;
using System.Reflection;
using Dapper;

namespace Actors.Storage;

/// <summary>Runs a query and maps its rows with Dapper, by column name.</summary>
/// <remarks>
/// This class throws if a column has no property, a property has no column, or a non-nullable property gets NULL.
/// Dapper alone ignores all three, so a misspelt name would silently produce wrong data.
/// </remarks>
internal static class RowMapper
{
    /// <summary>Returns the rows of all the statements in a command.</summary>
    /// <typeparam name="T">A row type or a single value, as described in <see cref="Tables"/>.</typeparam>
    /// <exception cref="InvalidOperationException">The columns do not match <typeparamref name="T"/>.</exception>
    public static async Task<ImmutableArray<T>> QueryRowsAsync<T>(
        this DbConnection connection,
        string sql,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        var rows = ImmutableArray.CreateBuilder<T>();
        var command = new CommandDefinition(sql, parameters, cancellationToken: cancellationToken);

        // Dapper's reader disposes its command in Dispose, but not in DisposeAsync. Undisposed commands would pile up
        // on SQLite's long-lived write connection, and slow down every later statement.
#pragma warning disable MA0042
        using var reader = await connection.ExecuteReaderAsync(command);
#pragma warning restore MA0042
        do
        {
            // The columns are checked even if there are no rows, so any test that runs a query also checks its names.
            var parse = IsSingleValue(typeof(T)) ? CreateValueParser<T>(reader) : CreateRowParser<T>(reader);
            while (await reader.ReadAsync(cancellationToken))
            {
                rows.Add(parse());
            }
        } while (await reader.NextResultAsync(cancellationToken));

        return rows.DrainToImmutable();
    }

    private static bool IsSingleValue(Type type)
    {
        type = Nullable.GetUnderlyingType(type) ?? type;
        return Type.GetTypeCode(type) is not TypeCode.Object
            || type == typeof(byte[])
            || type == typeof(Guid)
            || type == typeof(DateTimeOffset);
    }

    private static Func<T> CreateValueParser<T>(DbDataReader reader)
    {
        if (reader.FieldCount != 1)
        {
            throw new InvalidOperationException(
                $"{typeof(T)} needs one column, but the query has {reader.FieldCount}."
            );
        }

        var type = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);
        var parse = reader.GetRowParser<object>(type);
        return () =>
        {
            if (IsNull(reader, 0))
            {
                return default(T) is null ? default! : throw CreateNullException<T>(reader, 0);
            }

            // The same column can have a different integer type in each database, and SQLite has no booleans.
            var value = parse(reader);
            return value is T typed ? typed : (T)Convert.ChangeType(value, type, CultureInfo.InvariantCulture);
        };
    }

    private static Func<T> CreateRowParser<T>(DbDataReader reader)
    {
        var map = TypeMap<T>.Instance;
        string[] columns = [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetName)];
        if (columns.Length != map.Properties.Count || !map.Properties.Keys.All(columns.Contains))
        {
            throw new InvalidOperationException(
                $"{typeof(T)} needs the columns ({string.Join(", ", map.Properties.Keys)}), "
                    + $"but the query has ({string.Join(", ", columns)})."
            );
        }

        int[] required = [.. map.RequiredColumns.Select(column => Array.IndexOf(columns, column))];
        var parse = reader.GetRowParser<T>();
        return () =>
        {
            foreach (var ordinal in required)
            {
                if (IsNull(reader, ordinal))
                {
                    throw CreateNullException<T>(reader, ordinal);
                }
            }

            return parse(reader);
        };
    }

#pragma warning disable RS0030 // The ordinal comes from the result's own column names.
    private static bool IsNull(DbDataReader reader, int ordinal) => reader.IsDBNull(ordinal);
#pragma warning restore RS0030

    private static InvalidOperationException CreateNullException<T>(DbDataReader reader, int ordinal) =>
        new($"The column {reader.GetName(ordinal)} is NULL, which {typeof(T)} does not allow.");

    /// <summary>Tells Dapper to set each property from the column that has its name in snake_case.</summary>
    /// <remarks>
    /// By default, Dapper passes the columns to a record's constructor, and their order and types must match exactly.
    /// The types differ between SQLite and PostgreSQL, so no constructor fits both. With this map, Dapper calls the
    /// constructor with default values. It then sets the properties, and converts the types as needed.
    /// </remarks>
    private sealed class TypeMap<T> : SqlMapper.ITypeMap
    {
        public static readonly TypeMap<T> Instance = new();

        private readonly DefaultTypeMap _defaultMap = new(typeof(T));

        private TypeMap()
        {
            Properties = _defaultMap.Properties.ToDictionary(property =>
                JsonNamingPolicy.SnakeCaseLower.ConvertName(property.Name)
            );
            var nullability = new NullabilityInfoContext();
            RequiredColumns =
            [
                .. Properties
                    .Where(pair => nullability.Create(pair.Value).ReadState is NullabilityState.NotNull)
                    .Select(pair => pair.Key),
            ];
            SqlMapper.SetTypeMap(typeof(T), this);
        }

        /// <summary>The settable properties, by column name.</summary>
        public Dictionary<string, PropertyInfo> Properties { get; }

        /// <summary>The columns whose properties are not nullable.</summary>
        public string[] RequiredColumns { get; }

        public ConstructorInfo FindExplicitConstructor() => typeof(T).GetConstructors().Single();

        public SqlMapper.IMemberMap? GetMember(string columnName) => _defaultMap.GetMember(Properties[columnName].Name);

        public ConstructorInfo? FindConstructor(string[] names, Type[] types) => null;

        public SqlMapper.IMemberMap? GetConstructorParameter(ConstructorInfo constructor, string columnName) => null;
    }
}
