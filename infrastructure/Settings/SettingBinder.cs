using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>Binds and validates a single setting, and reports errors in words that an operator can act on.</summary>
internal static class SettingBinder
{
    public static bool IsList(Type type) => type == typeof(IReadOnlyList<string>);

    /// <summary>
    /// Returns the value type of a dictionary setting, such as <c>Bbb:Servers</c>, or null if the type is not a
    /// dictionary.
    /// </summary>
    public static Type? GetDictionaryValueType(Type type) =>
        type is { IsGenericType: true } && type.GetGenericTypeDefinition() == typeof(IReadOnlyDictionary<,>)
            ? type.GetGenericArguments()[1]
            : null;

    public static void BindProperty(
        object target,
        PropertyInfo property,
        IConfigurationSection section,
        List<string> problems
    )
    {
        if (Read(property.PropertyType, section, problems) is not { } value)
        {
            return;
        }

        var results = new List<ValidationResult>();
        var context = new ValidationContext(target) { MemberName = property.Name, DisplayName = section.Path };
        if (Validator.TryValidateProperty(value, context, results))
        {
            property.SetValue(target, value);
        }

        problems.AddRange(results.Select(result => $"{result.ErrorMessage!.TrimEnd('.')}."));
    }

    /// <summary>
    /// Returns whether a configuration path inside a dictionary setting, such as <c>Bbb:Servers:one:Url</c>, names a
    /// known setting.
    /// </summary>
    /// <param name="item">The dictionary's value type.</param>
    /// <param name="parts">
    /// The path segments from the dictionary key onwards: <c>one</c> and <c>Url</c> in the example.
    /// </param>
    public static bool IsDictionaryPath(Type item, string[] parts) =>
        parts switch
        {
            [_] => true,
            [_, var name] => IsList(item)
                ? int.TryParse(name, out _)
                : GetWritableProperties(item)
                    .Any(property => string.Equals(property.Name, name, StringComparison.OrdinalIgnoreCase)),
            _ => false,
        };

    public static IEnumerable<PropertyInfo> GetWritableProperties(Type item) =>
        item.GetProperties().Where(property => property.CanWrite);

    private static object? Read(Type type, IConfigurationSection section, List<string> problems)
    {
        if (IsList(type))
        {
            return ReadList(section);
        }

        if (GetDictionaryValueType(type) is { } item)
        {
            var dictionary = (System.Collections.IDictionary)
                Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), item))!;
            foreach (var child in section.GetChildren())
            {
                dictionary.Add(
                    child.Key,
                    IsList(item) ? ReadList(child) ?? [] : ReadDictionaryValue(item, child, problems)
                );
            }

            return dictionary;
        }

        if (string.IsNullOrWhiteSpace(section.Value))
        {
            return null;
        }

        type = Nullable.GetUnderlyingType(type) ?? type;
        try
        {
            if (section.Get(type) is { } value && IsWellFormed(value, section.Value))
            {
                return value is string text ? text.Trim() : value;
            }
        }
        catch (InvalidOperationException)
        {
            // The binder's message names .NET types, so a clearer one is added below.
        }

        problems.Add($"{section.Path} is '{section.Value}', but must be {DescribeExpectedValue(type)}.");
        return null;
    }

    private static object ReadDictionaryValue(Type type, IConfigurationSection section, List<string> problems)
    {
        var item = Activator.CreateInstance(type)!;
        foreach (var property in GetWritableProperties(type))
        {
            BindProperty(item, property, section.GetSection(property.Name), problems);
        }

        return item;
    }

    /// <summary>
    /// Reads a list from indexed keys (<c>Cors:Origins:0</c>), a comma-separated string or a JSON array.
    /// </summary>
    private static string[]? ReadList(IConfigurationSection section)
    {
        if (section.Value?.TrimStart().StartsWith('[') == true)
        {
            try
            {
                return JsonSerializer.Deserialize<string[]>(section.Value);
            }
            catch (JsonException)
            {
                // The value starts with a bracket but is not JSON. Treat it as a comma-separated string.
            }
        }

        var items = section
            .GetChildren()
            .Select(child => child.Value)
            .Append(section.Value)
            .SelectMany(text =>
                (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            )
            .ToArray();
        return items.Length == 0 ? null : items;
    }

    /// <summary>
    /// Returns false if the configuration binder accepted text that is probably a mistake. For example, it reads "5" as
    /// a TimeSpan of five days, "7" as an undefined enum value, and any text as a relative URI.
    /// </summary>
    private static bool IsWellFormed(object value, string text) =>
        value switch
        {
            TimeSpan => text.Contains(':', StringComparison.Ordinal),
            double number => double.IsFinite(number),
            Uri uri => uri.IsAbsoluteUri && uri.Scheme is "http" or "https",
            Enum => !char.IsAsciiDigit(text.Trim()[0]) && Enum.IsDefined(value.GetType(), value),
            _ => true,
        };

    private static string DescribeExpectedValue(Type type) =>
        type switch
        {
            _ when type == typeof(bool) => "true or false",
            _ when type == typeof(int) || type == typeof(long) => "a whole number",
            _ when type == typeof(TimeSpan) => "a duration such as 00:00:30",
            _ when type == typeof(Uri) => "an address such as https://actors.example.org",
            { IsEnum: true } => string.Join(" or ", Enum.GetNames(type)).ToLowerInvariant(),
            _ => "a number",
        };
}
