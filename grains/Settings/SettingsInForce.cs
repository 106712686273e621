using System.Collections;
using System.Reflection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace Actors.Settings;

/// <summary>Administrators may read this text, list or address. Without the attribute they see only that it is set, and of an address its host.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class NotSecretAttribute : Attribute;

/// <summary>The settings that this process started with, and where each came from. Secrets are masked before they are added.</summary>
internal sealed class SettingsInForce(IConfigurationRoot configuration)
{
    public const string Mask = "••••••";

    private static readonly string[] s_plainFramework =
    [
        "Urls",
        "Http_Ports",
        "Https_Ports",
        "AllowedHosts",
        "Environment",
        "Logging",
    ];
    private readonly List<SettingInfo> _settings = [];

    public IEnumerable<SettingInfo> All => _settings.OrderBy(setting => setting.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>Adds a property of an options class. Where that has <c>EffectivePort</c> beside <c>Port</c>, the former is the value in force.</summary>
    /// <param name="given">Where it was read from, which may be another of its names.</param>
    public void Add(string name, object options, PropertyInfo property, IConfigurationSection given)
    {
        var effective = options.GetType().GetProperty("Effective" + property.Name) ?? property;
        Add(name, effective.GetValue(options), property.IsDefined(typeof(NotSecretAttribute)), given);
    }

    /// <summary>Adds what is given of the framework's settings that concern an operator.</summary>
    public void AddFramework()
    {
        foreach (var section in s_plainFramework.Append("Kestrel"))
        {
            foreach (var (name, value) in Leaves(configuration.GetSection(section)))
            {
                Add(name, value, s_plainFramework.Contains(section), configuration.GetSection(name));
            }
        }
    }

    private static IEnumerable<KeyValuePair<string, string?>> Leaves(IConfigurationSection section) =>
        section.AsEnumerable().Where(leaf => !string.IsNullOrWhiteSpace(leaf.Value));

    private static string? Show(object? value, bool isPlain) =>
        value switch
        {
            null or ICollection { Count: 0 } => null,
            bool or Enum => $"{value}".ToLowerInvariant(),
            int or long or double or TimeSpan => $"{value}",
            Uri address when isPlain => WithoutCredentials(address.OriginalString),
            Uri address when !address.OriginalString.Contains('@') =>
                $"{address.Scheme}://{address.Authority}/{(address.PathAndQuery == "/" ? "" : Mask)}",
            string text when isPlain => WithoutCredentials(text),
            IEnumerable<string> items when isPlain => string.Join(", ", items.Select(item => Show(item, isPlain))),
            _ => Mask,
        };

    /// <summary>Masks user, password, query and fragment of an address. Not by <see cref="Uri"/>, which takes a password with a slash for a path.</summary>
    private static string WithoutCredentials(string text)
    {
        if (text.Split("://", 2) is not [var scheme, var rest])
        {
            return text;
        }

        var end = (rest + "?").AsSpan().IndexOfAny('?', '#');
        var at = rest.LastIndexOf('@');
        return at > end
            ? Mask
            : $"{scheme}://{(at < 0 ? "" : Mask)}{rest[Math.Max(at, 0)..end]}{(end < rest.Length ? rest[end] + Mask : "")}";
    }

    private void Add(string name, object? value, bool isPlain, IConfigurationSection given)
    {
        if (value is not IDictionary { Count: > 0 } table)
        {
            _settings.Add(
                new(name, Show(value, isPlain), [.. Leaves(given).Select(leaf => SourceOf(leaf.Key)).Distinct()])
            );
            return;
        }

        foreach (string key in table.Keys)
        {
            if (table[key] is IEnumerable list)
            {
                Add($"{name}:{key}", list, isPlain, given.GetSection(key));
                continue;
            }

            foreach (var property in SettingValue.PropertiesOf(table[key]!.GetType()))
            {
                Add($"{name}:{key}:{property.Name}", table[key]!, property, given.GetSection($"{key}:{property.Name}"));
            }
        }
    }

    private SettingSource SourceOf(string path) =>
        configuration.Providers.Last(provider => provider.TryGet(path, out _)) switch
        {
            CommandLineConfigurationProvider => new(SettingSourceKind.CommandLine, $"--{path}"),
            EnvironmentVariablesConfigurationProvider => new(
                SettingSourceKind.Environment,
                path.Replace(":", "__", StringComparison.Ordinal)
            ),
            FileConfigurationProvider { Source: { Path: { } file } source } => new(
                SettingSourceKind.File,
                source.FileProvider?.GetFileInfo(file).PhysicalPath ?? file
            ),
            _ => new(SettingSourceKind.Program, path),
        };
}

/// <summary>A setting in force.</summary>
/// <param name="Value">Null when it is not set; what may be secret is masked.</param>
/// <param name="Sources">Empty for a default; the items of a list may come from several.</param>
internal sealed record SettingInfo(string Name, string? Value, IReadOnlyList<SettingSource> Sources);

/// <summary>Where a setting was given.</summary>
/// <param name="Name">The file, the variable or the argument.</param>
internal sealed record SettingSource(SettingSourceKind Kind, string Name);

/// <summary>The ways to give a setting. Numbers are stored: never renumber.</summary>
internal enum SettingSourceKind
{
    Program = 0,
    File = 1,
    Environment = 2,
    CommandLine = 3,
}
