using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>A section of the settings: a class with defaults, read once at start, injected as <c>IOptions&lt;T&gt;</c> or itself.</summary>
internal interface ISettings
{
    static abstract string Section { get; }

    /// <summary>What is wrong with the values, one sentence each; every sentence names the setting.</summary>
    IEnumerable<string> Problems() => [];
}

/// <summary>Other names of a setting, in full, or of a member in a body: those that other programs use.</summary>
/// <param name="names">Such as <c>Mail:Username</c> or <c>MAIL_USERNAME</c>.</param>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class AlsoNamedAttribute(params string[] names) : Attribute
{
    public IReadOnlyList<string> Names => names;
}

/// <summary>
/// Every section this program knows. A setting that is unknown, ill-typed or refused by its section stops the start;
/// the framework's own binder would pass over the first and throw at the second.
/// </summary>
internal sealed class SettingsCatalog
{
    private readonly List<Entry> _entries = [];
    private readonly HashSet<string> _frameworkSections = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The full names of all known settings, such as <c>Data:Path</c>.</summary>
    public IEnumerable<string> Names =>
        _entries.SelectMany(entry => entry.Properties.Keys.Select(name => $"{entry.Section}:{name}"));

    public SettingsCatalog Add<T>()
        where T : class, ISettings, new()
    {
        var properties = typeof(T)
            .GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(property => property.CanWrite)
            .ToDictionary(
                property => property.GetCustomAttribute<ConfigurationKeyNameAttribute>()?.Name ?? property.Name,
                StringComparer.OrdinalIgnoreCase
            );
        _entries.Add(new Entry(T.Section, properties, static services =>
            {
                var value = new T();
                services.TryAddSingleton(value);
                services.TryAddSingleton(Options.Create(value));
                return value;
            }));
        return this;
    }

    /// <summary>Adds sections or single settings that the framework reads itself.</summary>
    public SettingsCatalog AddFramework(params IEnumerable<string> names)
    {
        _frameworkSections.UnionWith(names);
        return this;
    }

    /// <summary>Reads and registers every section; returns what is wrong with them.</summary>
    public IReadOnlyList<string> Read(IConfigurationRoot configuration, IServiceCollection services)
    {
        var problems = new List<string>(SettingNames.FindUnknown(configuration, this));
        var inForce = new SettingsInForce(configuration);
        inForce.AddFramework();
        services.TryAddSingleton(inForce);
        foreach (var entry in _entries)
        {
            var value = entry.Register(services);
            var before = problems.Count;
            var sections = new Dictionary<string, IConfigurationSection>();
            foreach (var (name, property) in entry.Properties)
            {
                var section = configuration.GetSection($"{entry.Section}:{name}");
                var given = IsBare(name) && !section.Exists() ? configuration.GetSection(name) : section;
                sections[name] = Choose(configuration, given, property, problems);
                SettingValue.Assign(value, property, sections[name], problems);
            }

            // after all are assigned: one's default may depend on another
            foreach (var (name, property) in entry.Properties)
            {
                inForce.Add($"{entry.Section}:{name}", value, property, sections[name]);
            }

            if (problems.Count == before)
            {
                problems.AddRange(value.Problems());
            }
        }

        return problems;
    }

    internal bool IsFramework(string name) => _frameworkSections.Contains(name);

    internal bool IsSection(string name) => Find(name) is not null;

    internal bool IsKnown(string path)
    {
        var parts = path.Split(':');
        return _entries.Exists(entry =>
                entry.Properties.Keys.Where(IsBare).Contains(parts[0], StringComparer.OrdinalIgnoreCase)
                || entry.Properties.Values.SelectMany(OtherNames).Contains(path, StringComparer.OrdinalIgnoreCase)
            )
            || (
                parts.Length >= 2
                && Find(parts[0]) is { } entry
                && entry.Properties.TryGetValue(parts[1], out var property)
                && (
                    parts.Length == 2
                    || (
                        parts.Length == 3 && SettingValue.IsList(property.PropertyType) && int.TryParse(parts[2], out _)
                    )
                    || (
                        SettingValue.ItemOf(property.PropertyType) is { } item
                        && SettingValue.IsInTable(item, parts[2..])
                    )
                )
            );
    }

    private Entry? Find(string section) =>
        _entries.Find(entry => string.Equals(entry.Section, section, StringComparison.OrdinalIgnoreCase));

    /// <summary>Names such as STATIC_PATH, which scripts of other programs set, are known without their section as well.</summary>
    private static bool IsBare(string name) =>
        name.All(character => character is '_' || char.IsAsciiLetterUpper(character));

    private static IEnumerable<string> OtherNames(PropertyInfo property) =>
        property.GetCustomAttribute<AlsoNamedAttribute>()?.Names ?? [];

    /// <summary>The one of a setting's names that is given; two that say something else are refused, since nobody could know which counts.</summary>
    private static IConfigurationSection Choose(
        IConfiguration configuration,
        IConfigurationSection section,
        PropertyInfo property,
        List<string> problems
    )
    {
        var given = OtherNames(property)
            .Select(configuration.GetSection)
            .Prepend(section)
            .Where(item => !string.IsNullOrWhiteSpace(item.Value))
            .ToArray();
        if (given.FirstOrDefault(item => item.Value!.Trim() != given[0].Value!.Trim()) is { } other)
        {
            // what they say may be a password
            problems.Add(
                $"{given[0].Path} and {other.Path} are two names of one setting, but differ: leave one of them out."
            );
        }

        return given.FirstOrDefault() ?? section;
    }

    private sealed record Entry(string Section, Dictionary<string, PropertyInfo> Properties, Registration Register);

    /// <summary>Registers a section with its defaults, to be filled.</summary>
    private delegate ISettings Registration(IServiceCollection services);
}

/// <summary>Settings while the services are still being registered.</summary>
internal static class ServiceSettings
{
    public static T Find<T>(this IServiceCollection services)
        where T : class => (T)services.First(service => service.ServiceType == typeof(T)).ImplementationInstance!;
}
