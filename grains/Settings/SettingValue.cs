using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>Reads one setting into its property by the framework's binder, and says what is wrong with it in a sentence of ours.</summary>
internal static class SettingValue
{
    public static bool IsList(Type type) => type == typeof(IReadOnlyList<string>);

    /// <summary>What a table has under each name of the operator's own (<c>Bbb:Servers:one:Url</c>), or null when the type is none.</summary>
    public static Type? ItemOf(Type type) =>
        type is { IsGenericType: true } && type.GetGenericTypeDefinition() == typeof(IReadOnlyDictionary<,>)
            ? type.GetGenericArguments()[1]
            : null;

    public static void Assign(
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
        if (
            Validator.TryValidateProperty(
                value,
                new ValidationContext(target) { MemberName = property.Name, DisplayName = section.Path },
                results
            )
        )
        {
            property.SetValue(target, value);
        }

        problems.AddRange(results.Select(result => $"{result.ErrorMessage!.TrimEnd('.')}."));
    }

    /// <summary>Whether what follows a table's name, the item's own name first, is a setting.</summary>
    public static bool IsInTable(Type item, string[] parts) =>
        parts switch
        {
            [_] => true,
            [_, var name] => IsList(item)
                ? int.TryParse(name, out _)
                : PropertiesOf(item)
                    .Any(property => string.Equals(property.Name, name, StringComparison.OrdinalIgnoreCase)),
            _ => false,
        };

    public static IEnumerable<PropertyInfo> PropertiesOf(Type item) =>
        item.GetProperties().Where(property => property.CanWrite);

    private static object? Read(Type type, IConfigurationSection section, List<string> problems)
    {
        if (IsList(type))
        {
            return ReadList(section);
        }

        if (ItemOf(type) is { } item)
        {
            var table = (System.Collections.IDictionary)
                Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(typeof(string), item))!;
            foreach (var child in section.GetChildren())
            {
                table.Add(child.Key, IsList(item) ? ReadList(child) ?? [] : ReadItem(item, child, problems));
            }

            return table;
        }

        if (string.IsNullOrWhiteSpace(section.Value))
        {
            return null;
        }

        type = Nullable.GetUnderlyingType(type) ?? type;
        try
        {
            if (section.Get(type) is { } value && IsMeant(value, section.Value))
            {
                return value is string text ? text.Trim() : value;
            }
        }
        catch (InvalidOperationException)
        {
            // the binder's words name types of the program
        }

        problems.Add($"{section.Path} is '{section.Value}', but must be {Expected(type)}.");
        return null;
    }

    private static object ReadItem(Type type, IConfigurationSection section, List<string> problems)
    {
        var item = Activator.CreateInstance(type)!;
        foreach (var property in PropertiesOf(type))
        {
            Assign(item, property, section.GetSection(property.Name), problems);
        }

        return item;
    }

    /// <summary>A list comes as items (<c>Cors:Origins:0</c>), as one text with commas, or as one of JSON.</summary>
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
                // a text that begins so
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

    /// <summary>The binder takes "5" for five days, "7" for a name without a number, and any text for an address.</summary>
    private static bool IsMeant(object value, string text) =>
        value switch
        {
            TimeSpan => text.Contains(':', StringComparison.Ordinal),
            double number => double.IsFinite(number),
            Uri uri => uri.IsAbsoluteUri && uri.Scheme is "http" or "https",
            Enum => !char.IsAsciiDigit(text.Trim()[0]) && Enum.IsDefined(value.GetType(), value),
            _ => true,
        };

    private static string Expected(Type type) =>
        type == typeof(bool) ? "true or false"
        : type == typeof(int) || type == typeof(long) ? "a whole number"
        : type == typeof(TimeSpan) ? "a duration such as 00:00:30"
        : type == typeof(Uri) ? "an address such as https://actors.example.org"
        : type.IsEnum ? string.Join(" or ", Enum.GetNames(type)).ToLowerInvariant()
        : "a number";
}
