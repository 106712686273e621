using System.Collections;
using System.Reflection;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace Actors.Settings;

/// <summary>
/// The setting values that this process uses, and where each came from. Secrets are masked before they are stored here.
/// </summary>
public sealed class EffectiveSettings(IConfigurationRoot configuration)
{
    public const string Mask = "••••••";

    private static readonly string[] s_nonSecretFrameworkSections =
    [
        "Urls",
        "Http_Ports",
        "Https_Ports",
        "AllowedHosts",
        "Environment",
        "Logging",
    ];
    private readonly List<SettingInfo> _settings = [];
    private readonly HashSet<string> _sharedNames = new(StringComparer.OrdinalIgnoreCase);

    public IEnumerable<SettingInfo> All => _settings.OrderBy(setting => setting.Name, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the value of a setting, or null unless the operator has configured it.</summary>
    public string? FindConfigured(string? name) =>
        _settings
            .Find(setting =>
                setting.Sources.Count > 0 && string.Equals(setting.Name, name, StringComparison.OrdinalIgnoreCase)
            )
            ?.Value;

    /// <summary>Returns whether all processes of a cluster that read a setting must agree on it.</summary>
    /// <param name="name">A setting, or an entry below one, such as <c>Section:Servers:a:Url</c>.</param>
    public bool IsShared(string name) => _sharedNames.Contains(string.Join(':', name.Split(':').Take(2)));

    /// <summary>
    /// Records the value and source of one setting. If the options class has a matching <c>Effective…</c> property,
    /// such as <c>EffectivePort</c> for <c>Port</c>, that property's value is recorded instead.
    /// </summary>
    /// <param name="configuredSection">
    /// The configuration section that supplied the value, possibly under an alternative name.
    /// </param>
    public void Add(string name, object options, PropertyInfo property, IConfigurationSection configuredSection)
    {
        if (
            !property.IsDefined(typeof(PerProcessAttribute))
            && !options.GetType().IsDefined(typeof(PerProcessAttribute))
        )
        {
            _sharedNames.Add(name);
        }

        var effective = options.GetType().GetProperty("Effective" + property.Name) ?? property;
        Add(name, effective.GetValue(options), property.IsDefined(typeof(NotSecretAttribute)), configuredSection);
    }

    /// <summary>Records the configured .NET and ASP.NET Core settings that are relevant to an operator.</summary>
    public void AddFrameworkSettings()
    {
        foreach (var section in s_nonSecretFrameworkSections.Append("Kestrel"))
        {
            foreach (var (name, value) in GetLeaves(configuration.GetSection(section)))
            {
                Add(name, value, s_nonSecretFrameworkSections.Contains(section), configuration.GetSection(name));
            }
        }
    }

    private static IEnumerable<KeyValuePair<string, string?>> GetLeaves(IConfigurationSection section) =>
        section.AsEnumerable().Where(leaf => !string.IsNullOrWhiteSpace(leaf.Value));

    private static string? Format(object? value, bool isNotSecret) =>
        value switch
        {
            null or ICollection { Count: 0 } => null,
            bool or Enum => $"{value}".ToLowerInvariant(),
            int or long or double or TimeSpan => $"{value}",
            Uri address when isNotSecret => MaskCredentials(address.OriginalString),
            Uri address when !address.OriginalString.Contains('@') =>
                $"{address.Scheme}://{address.Authority}/{(address.PathAndQuery == "/" ? "" : Mask)}",
            string text when isNotSecret => MaskCredentials(text),
            IEnumerable<string> items when isNotSecret => string.Join(
                ", ",
                items.Select(item => Format(item, isNotSecret))
            ),
            _ => Mask,
        };

    /// <summary>
    /// Masks the user info, query and fragment of a URL. <see cref="Uri"/> is not used because it parses a password
    /// that contains a slash as a path.
    /// </summary>
    private static string MaskCredentials(string text)
    {
        if (text.Split("://", 2) is not [var scheme, var rest])
        {
            return text;
        }

        var pathEnd = (rest + "?").AsSpan().IndexOfAny('?', '#');
        var atSign = rest.LastIndexOf('@');
        if (atSign > pathEnd)
        {
            // A '?' or '#' comes before the '@', so it may be part of a password. Mask the whole URL.
            return Mask;
        }

        var userInfo = atSign < 0 ? "" : Mask;
        var hostAndPath = rest[Math.Max(atSign, 0)..pathEnd];
        var query = pathEnd < rest.Length ? rest[pathEnd] + Mask : "";
        return $"{scheme}://{userInfo}{hostAndPath}{query}";
    }

    private void Add(string name, object? value, bool isNotSecret, IConfigurationSection configuredSection)
    {
        if (value is not IDictionary { Count: > 0 } dictionary)
        {
            _settings.Add(
                new(
                    name,
                    Format(value, isNotSecret),
                    [.. GetLeaves(configuredSection).Select(leaf => GetSource(leaf.Key)).Distinct()]
                )
            );
            return;
        }

        // The binder has already recorded the entries that are options classes, one property at a time.
        foreach (string key in dictionary.Keys)
        {
            if (dictionary[key] is IEnumerable list)
            {
                Add($"{name}:{key}", list, isNotSecret, configuredSection.GetSection(key));
            }
        }
    }

    private SettingSource GetSource(string path) =>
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
