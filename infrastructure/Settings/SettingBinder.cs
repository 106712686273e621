using System.Collections;
using System.Reflection;
using Actors.Http;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>Binds options classes, and reports errors in words that an operator can act on.</summary>
/// <remarks>
/// <see cref="ConfigurationBinder"/> converts the values and <see cref="Validator"/> checks their annotations, one
/// property at a time. Given a whole class, the former stops at the first error, appends to a list's default instead
/// of replacing it, and does not split at commas. The latter names the property instead of the setting.
/// </remarks>
internal sealed class SettingBinder(IConfiguration configuration, EffectiveSettings effective, List<string> problems)
{
    private readonly HashSet<string> _knownPaths = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The configuration paths that belong to the settings bound so far.</summary>
    public IReadOnlySet<string> KnownPaths => _knownPaths;

    public void Bind(object options, IEnumerable<SettingDefinition> settings)
    {
        var bound = new List<(SettingDefinition Setting, IConfigurationSection Section)>();
        foreach (var setting in settings)
        {
            var section = ResolveSection(setting);
            BindProperty(options, setting.Property, section);
            bound.Add((setting, section));
        }

        // Record the effective values only after all are bound, because a default can depend on another setting.
        foreach (var (setting, section) in bound)
        {
            effective.Add(setting.Name, options, setting.Property, section);
        }
    }

    private static bool IsList(Type type) => type == typeof(IReadOnlyList<string>);

    /// <summary>
    /// Returns the configuration section of a setting, looking under its main name and its alternative names. Reports
    /// an error if two of the names have different values.
    /// </summary>
    private IConfigurationSection ResolveSection(SettingDefinition setting)
    {
        _knownPaths.UnionWith([setting.Name, .. setting.AlternativeNames]);
        var section = configuration.GetSection(setting.Name);
        if (setting.IsAllowedWithoutSection)
        {
            var unprefixed = configuration.GetSection(setting.Key);
            _knownPaths.UnionWith(unprefixed.AsEnumerable().Select(pair => pair.Key));
            section = section.Exists() ? section : unprefixed;
        }

        var configured = setting
            .AlternativeNames.Select(configuration.GetSection)
            .Prepend(section)
            .Where(item => !string.IsNullOrWhiteSpace(item.Value))
            .ToArray();
        if (configured.FirstOrDefault(item => item.Value!.Trim() != configured[0].Value!.Trim()) is { } other)
        {
            // Do not include the values, which may be passwords.
            problems.Add(
                $"{configured[0].Path} and {other.Path} are two names of one setting, but their values differ. "
                    + "Remove one of them."
            );
        }

        return configured.FirstOrDefault() ?? section;
    }

    private void BindProperty(object options, PropertyInfo property, IConfigurationSection section)
    {
        var value = property.PropertyType switch
        {
            var type when IsList(type) => ReadList(section),
            { GenericTypeArguments: [_, var itemType] } => ReadDictionary(itemType, section),
            var type when property.IsDefined(typeof(HttpsByDefaultAttribute)) => TypedAddress.Parse(section.Value)
                ?? ReadValue(type, section),
            var type => ReadValue(type, section),
        };
        if (value is null)
        {
            return;
        }

        var results = new List<ValidationResult>();
        var context = new ValidationContext(options) { MemberName = property.Name, DisplayName = section.Path };
        if (Validator.TryValidateProperty(value, context, results))
        {
            property.SetValue(options, value);
        }

        problems.AddRange(results.Select(result => $"{result.ErrorMessage!.TrimEnd('.')}."));
    }

    private object? ReadValue(Type type, IConfigurationSection section)
    {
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

    /// <summary>Reads a setting whose keys the operator chooses. Its values are lists or options classes.</summary>
    private IDictionary ReadDictionary(Type itemType, IConfigurationSection section)
    {
        var type = typeof(Dictionary<,>).MakeGenericType(typeof(string), itemType);
        var dictionary = (IDictionary)Activator.CreateInstance(type)!;
        foreach (var child in section.GetChildren())
        {
            _knownPaths.Add(child.Path);
            if (IsList(itemType))
            {
                dictionary.Add(child.Key, ReadList(child) ?? []);
            }
            else
            {
                var item = Activator.CreateInstance(itemType)!;
                Bind(item, SettingDefinition.FromType(child.Path, itemType));
                dictionary.Add(child.Key, item);
            }
        }

        return dictionary;
    }

    /// <summary>
    /// Reads a list from indexed keys (<c>Cors:Origins:0</c>), a comma-separated string or a JSON array.
    /// </summary>
    private string[]? ReadList(IConfigurationSection section)
    {
        var indexed = section.GetChildren().Where(child => int.TryParse(child.Key, out _));
        _knownPaths.UnionWith(indexed.Select(child => child.Path));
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
