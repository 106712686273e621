using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>
/// The registry of all configuration sections. It binds them, and lists every unknown or invalid setting, so that an
/// operator can fix them all at once. The .NET binder alone would ignore unknown settings and stop at the first wrong
/// type.
/// </summary>
public sealed class SettingsCatalog
{
    private readonly List<Entry> _entries = [];
    private readonly HashSet<string> _frameworkSections = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _removedNames = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The full names of all known settings, such as <c>Data:Path</c>.</summary>
    public IEnumerable<string> Names => Properties.Select(property => property.Key);

    /// <summary>The properties of the options classes, each with the full name of its setting.</summary>
    public IEnumerable<KeyValuePair<string, PropertyInfo>> Properties =>
        _entries.SelectMany(entry =>
            entry.Properties.Select(property => KeyValuePair.Create($"{entry.Section}:{property.Key}", property.Value))
        );

    /// <summary>Adds a configuration section. Each property with a public setter is a setting.</summary>
    /// <param name="validate">
    /// Additional validation that the options class cannot do itself. It runs only if the section has no other errors.
    /// </param>
    public SettingsCatalog Add<T>(Func<T, IEnumerable<string>>? validate = null)
        where T : class, ISettings, new()
    {
        var properties = typeof(T)
            .GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.SetMethod is { IsPublic: true })
            .ToDictionary(
                property => property.GetCustomAttribute<ConfigurationKeyNameAttribute>()?.Name ?? property.Name,
                StringComparer.OrdinalIgnoreCase
            );
        _entries.Add(new Entry(T.Section, properties, Register, value => validate?.Invoke((T)value) ?? []));
        return this;

        static ISettings Register(IServiceCollection services)
        {
            var value = new T();
            services.TryAddSingleton(value);
            services.TryAddSingleton(Options.Create(value));
            return value;
        }
    }

    /// <summary>
    /// Declares sections or individual settings that .NET or ASP.NET Core reads, so that they are not reported as
    /// unknown.
    /// </summary>
    public SettingsCatalog AddFrameworkSettings(params IEnumerable<string> names)
    {
        _frameworkSections.UnionWith(names);
        return this;
    }

    /// <summary>
    /// Declares settings that no longer exist. Unlike other unknown settings, they cause a warning instead of an error,
    /// so that an installation that still has them starts after an upgrade.
    /// </summary>
    public SettingsCatalog AddRemovedSettings(params IEnumerable<string> names)
    {
        _removedNames.UnionWith(names);
        return this;
    }

    /// <summary>Binds, validates and registers every section, and returns the error messages.</summary>
    public IReadOnlyList<string> BindAndValidate(IConfigurationRoot configuration, IServiceCollection services)
    {
        var problems = CheckNames(configuration, services);
        var effective = new EffectiveSettings(configuration);
        effective.AddFrameworkSettings();
        services.TryAddSingleton(effective);
        foreach (var entry in _entries)
        {
            var value = entry.Register(services);
            var previousProblemCount = problems.Count;
            var sections = new Dictionary<string, IConfigurationSection>();
            foreach (var (name, property) in entry.Properties)
            {
                var section = configuration.GetSection($"{entry.Section}:{name}");
                var configured =
                    IsAllowedWithoutSection(name) && !section.Exists() ? configuration.GetSection(name) : section;
                sections[name] = ResolveSection(configuration, configured, property, problems);
                SettingBinder.BindProperty(value, property, sections[name], problems);
            }

            // Record the effective values only after all are bound, because a default can depend on another setting.
            foreach (var (name, property) in entry.Properties)
            {
                effective.Add($"{entry.Section}:{name}", value, property, sections[name]);
            }

            if (problems.Count == previousProblemCount)
            {
                problems.AddRange(value.Validate());
            }

            if (problems.Count == previousProblemCount)
            {
                problems.AddRange(entry.Validate(value));
            }
        }

        return problems;
    }

    internal bool IsFrameworkSetting(string name) => _frameworkSections.Contains(name);

    internal bool IsSection(string name) => Find(name) is not null;

    internal bool IsKnown(string path)
    {
        var parts = path.Split(':');
        var isAlternativeName = _entries.Exists(candidate =>
            candidate
                .Properties.Keys.Where(IsAllowedWithoutSection)
                .Contains(parts[0], StringComparer.OrdinalIgnoreCase)
            || candidate
                .Properties.Values.SelectMany(GetAlternativeNames)
                .Contains(path, StringComparer.OrdinalIgnoreCase)
        );
        if (isAlternativeName)
        {
            return true;
        }

        if (
            parts.Length < 2
            || Find(parts[0]) is not { } entry
            || !entry.Properties.TryGetValue(parts[1], out var property)
        )
        {
            return false;
        }

        if (parts.Length == 2)
        {
            return true;
        }

        if (SettingBinder.IsList(property.PropertyType))
        {
            return parts.Length == 3 && int.TryParse(parts[2], out _);
        }

        return SettingBinder.GetDictionaryValueType(property.PropertyType) is { } item
            && SettingBinder.IsDictionaryPath(item, parts[2..]);
    }

    /// <summary>Returns an error message for each unknown setting, and registers a warning for removed ones.</summary>
    private List<string> CheckNames(IConfigurationRoot configuration, IServiceCollection services)
    {
        var problems = new List<string>();
        var removed = new List<string>();
        foreach (var (name, source) in SettingNames.FindUnknown(configuration, this))
        {
            if (_removedNames.Contains(name))
            {
                removed.Add(source);
            }
            else
            {
                problems.Add($"{source} is not a setting of this program.{SettingNames.FormatSuggestion(name, Names)}");
            }
        }

        services.AddHostedService(provider => new RemovedSettingsWarning(
            removed,
            provider.GetRequiredService<ILogger<RemovedSettingsWarning>>()
        ));
        return problems;
    }

    private Entry? Find(string section) =>
        _entries.Find(entry => string.Equals(entry.Section, section, StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns whether a setting may be given without its section prefix. This is allowed for upper-case names such as
    /// STATIC_PATH, so that deployment scripts written for other programs keep working.
    /// </summary>
    private static bool IsAllowedWithoutSection(string name) =>
        name.All(character => character is '_' || char.IsAsciiLetterUpper(character));

    private static IEnumerable<string> GetAlternativeNames(PropertyInfo property) =>
        property.GetCustomAttribute<AlternativeNamesAttribute>()?.Names ?? [];

    /// <summary>
    /// Returns the configuration section of a setting, looking under its main name and its alternative names. Reports
    /// an error if two of the names have different values.
    /// </summary>
    private static IConfigurationSection ResolveSection(
        IConfiguration configuration,
        IConfigurationSection section,
        PropertyInfo property,
        List<string> problems
    )
    {
        var configured = GetAlternativeNames(property)
            .Select(configuration.GetSection)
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

    private sealed record Entry(
        string Section,
        Dictionary<string, PropertyInfo> Properties,
        Registration Register,
        Func<object, IEnumerable<string>> Validate
    );

    /// <summary>Creates and registers an options instance with its defaults, and returns it for binding.</summary>
    private delegate ISettings Registration(IServiceCollection services);
}
