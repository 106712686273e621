using System.Data;
using System.Reflection;
using System.Text.RegularExpressions;
using Dapper;

namespace Actors.Storage;

/// <summary>
/// A whole SQL statement with its own parameters. The owner of a table returns one, so that a caller can run it in the
/// same transaction as those of other owners (see <see cref="Tables"/>).
/// </summary>
/// <param name="Sql">The statement, or several that share the parameters. The last semicolon is optional.</param>
/// <param name="Parameters">
/// An object that has a public property for each parameter of the SQL. A value that is itself a statement must be one
/// whole query, and becomes a subquery in parentheses: write <c>id IN @ids</c> or <c>EXISTS @condition</c>.
/// </param>
public sealed partial record SqlStatement(string Sql, object? Parameters = null)
{
    /// <summary>The statement of an owner that has nothing to write. It is skipped.</summary>
    public static SqlStatement None { get; } = new("");

    /// <summary>The text. It is internal, so that a module cannot join it to SQL of its own.</summary>
    internal string Sql { get; } = Sql;

    /// <summary>Finds parameters. It also matches literals and comments, so that an @ in them is left alone.</summary>
    [GeneratedRegex(@"'[^']*'|--.*|@(?<name>\w+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: -1)]
    private static partial Regex ParameterPattern { get; }

    /// <summary>
    /// Joins statements into one command, which takes one round trip. Each parameter gets its statement's index as a
    /// suffix, so that two statements can use the same name for different values.
    /// </summary>
    /// <exception cref="ArgumentException">A statement uses a parameter that it does not supply.</exception>
    internal static (string Sql, DynamicParameters Parameters) Join(IEnumerable<SqlStatement> statements)
    {
        var sql = new StringBuilder();
        var parameters = new DynamicParameters();
        foreach (var (index, statement) in statements.Where(part => !string.IsNullOrWhiteSpace(part.Sql)).Index())
        {
            var text = statement.Bind(index.ToString(CultureInfo.InvariantCulture), parameters);
            sql.Append(text.AsSpan().TrimEnd().TrimEnd(';')).Append(";\n");
        }

        return (sql.ToString(), parameters);
    }

    /// <summary>Returns the type that PostgreSQL needs for a NULL, as Dapper derives it from a property.</summary>
    private static DbType? GetNullType(Type type) =>
        Type.GetTypeCode(Nullable.GetUnderlyingType(type) ?? type) switch
        {
            TypeCode.String => DbType.String,
            TypeCode.Boolean => DbType.Boolean,
            TypeCode.Int32 => DbType.Int32,
            TypeCode.Int64 => DbType.Int64,
            TypeCode.Double => DbType.Double,
            _ when type == typeof(byte[]) => DbType.Binary,
            _ => null,
        };

    private string Bind(string suffix, DynamicParameters parameters) =>
        ParameterPattern.Replace(Sql, match => Bind(match, suffix, parameters));

    private string Bind(Match match, string suffix, DynamicParameters parameters)
    {
        if (match.Groups["name"] is not { Success: true, Value: var name })
        {
            return match.Value;
        }

        var property = Parameters?.GetType().GetProperty(name, BindingFlags.Public | BindingFlags.Instance)
            ?? throw new ArgumentException($"The statement has no value for @{name}: {Sql}", nameof(match));
        var value = property.GetValue(Parameters);
        var uniqueName = $"{name}_{suffix}";
        if (value is SqlStatement query)
        {
            return $"({query.Bind(uniqueName, parameters)})";
        }

        parameters.Add(uniqueName, value, value is null ? GetNullType(property.PropertyType) : null);
        return "@" + uniqueName;
    }
}
