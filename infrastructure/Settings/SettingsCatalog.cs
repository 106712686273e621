using Microsoft.Extensions.Configuration;

namespace Actors.Settings;

/// <summary>
/// The registry of all configuration sections. It binds them, and lists every unknown or invalid setting, so that an
/// operator can fix them all at once. The .NET binder alone would ignore unknown settings and stop at the first wrong
/// type.
/// </summary>
public sealed class SettingsCatalog
{
    private readonly OrderedDictionary<string, Section> _sections = new(StringComparer.OrdinalIgnoreCase);
    private readonly OrderedDictionary<string, SettingDefinition> _settings = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _frameworkSections = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _removedNames = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The full names of all known settings, such as <c>Data:Path</c>.</summary>
    public IEnumerable<string> Names => _settings.Keys;

    public IEnumerable<SettingDefinition> Definitions => _settings.Values;

    /// <summary>Adds a configuration section. Each property with a public setter is a setting.</summary>
    public SettingsCatalog Add<T>()
        where T : class, ISettings, new()
    {
        _sections.Add(T.Section, new Section(Register, [options => ((T)options).Validate()]));
        foreach (var setting in SettingDefinition.FromType(T.Section, typeof(T)))
        {
            _settings.Add(setting.Name, setting);
        }

        return this;

        static T Register(IServiceCollection services)
        {
            var value = new T();
            services.TryAddSingleton(value);
            services.TryAddSingleton(Options.Create(value));
            return value;
        }
    }

    /// <summary>Adds a module's rule to a shared section. It runs only if the section has no other errors.</summary>
    public SettingsCatalog AddValidation<T>(Func<T, IEnumerable<string>> validate)
        where T : class, ISettings
    {
        _sections[T.Section].Validators.Add(options => validate((T)options));
        return this;
    }

    /// <summary>Adds a module's own name for a shared setting.</summary>
    public SettingsCatalog AddAlternativeName(string name, string alternative)
    {
        var setting = _settings[name];
        _settings[name] = setting with { AlternativeNames = [alternative, .. setting.AlternativeNames] };
        return this;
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
        var effective = new EffectiveSettings(configuration);
        effective.AddFrameworkSettings();
        services.TryAddSingleton(effective);

        var problems = new List<string>();
        var binder = new SettingBinder(configuration, effective, problems);
        var settings = Definitions.ToLookup(setting => setting.Section, StringComparer.Ordinal);
        foreach (var (name, section) in _sections)
        {
            var previousProblemCount = problems.Count;
            var options = section.Register(services);
            binder.Bind(options, settings[name]);
            foreach (var validate in section.Validators)
            {
                if (problems.Count == previousProblemCount)
                {
                    problems.AddRange(validate(options));
                }
            }
        }

        return [.. CheckNames(configuration, binder.KnownPaths, services), .. problems];
    }

    internal bool IsFrameworkSetting(string name) => _frameworkSections.Contains(name);

    internal bool IsSection(string name) => _sections.ContainsKey(name);

    /// <summary>Returns an error message for each unknown setting, and registers a warning for removed ones.</summary>
    private List<string> CheckNames(
        IConfigurationRoot configuration,
        IReadOnlySet<string> knownPaths,
        IServiceCollection services
    )
    {
        var problems = new List<string>();
        var removed = new List<string>();
        foreach (var (name, source) in SettingNames.FindUnknown(configuration, this, knownPaths))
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

    /// <param name="Register">Registers an options instance with its defaults, and returns it for binding.</param>
    private sealed record Section(
        Func<IServiceCollection, object> Register,
        List<Func<object, IEnumerable<string>>> Validators
    );
}
