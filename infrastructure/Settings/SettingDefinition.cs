using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>A property of an options class, and the names under which it can be configured.</summary>
/// <param name="Key">The name within the section.</param>
/// <param name="AlternativeNames">Other full names of the setting.</param>
public sealed record SettingDefinition(
    string Section,
    string Key,
    PropertyInfo Property,
    ImmutableArray<string> AlternativeNames
)
{
    /// <summary>The full name, such as <c>Data:Path</c>.</summary>
    public string Name => ConfigurationPath.Combine(Section, Key);

    /// <summary>
    /// Whether the setting may be given without its section. This is allowed for upper-case names such as STATIC_PATH,
    /// so that deployment scripts written for other programs keep working.
    /// </summary>
    public bool IsAllowedWithoutSection => Key.All(character => character is '_' || char.IsAsciiLetterUpper(character));

    /// <summary>Returns the settings of an options class, which are its properties with a public setter.</summary>
    public static IEnumerable<SettingDefinition> FromType(string section, Type type) =>
        type.GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.SetMethod is { IsPublic: true })
            .Select(property => new SettingDefinition(
                section,
                property.GetCustomAttribute<ConfigurationKeyNameAttribute>()?.Name ?? property.Name,
                property,
                [.. property.GetCustomAttribute<AlternativeNamesAttribute>()?.Names ?? []]
            ));
}
