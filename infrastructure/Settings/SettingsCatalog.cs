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
    private readonly Dictionary<string, Unsupported> _unsupported = new(StringComparer.OrdinalIgnoreCase);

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
        foreach (var name in names)
        {
            AddIgnoredSetting(name, "This setting no longer exists. Remove it.");
        }

        return this;
    }

    /// <summary>Declares a setting of a program that Actors replaces. It causes a warning with the advice.</summary>
    public SettingsCatalog AddIgnoredSetting(string name, string advice)
    {
        _unsupported.Add(name, new Unsupported(advice, IsRefused: false));
        return this;
    }

    /// <summary>
    /// Declares a setting of a program that Actors replaces, if ignoring it would do harm. It causes an error with the
    /// advice.
    /// </summary>
    public SettingsCatalog AddRefusedSetting(string name, string advice)
    {
        _unsupported.Add(name, new Unsupported(advice, IsRefused: true));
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

    internal bool IsUnsupported(string name) => _unsupported.ContainsKey(name);

    /// <summary>Returns an error message for each unknown setting, and registers a warning for ignored ones.</summary>
    private List<string> CheckNames(
        IConfigurationRoot configuration,
        IReadOnlySet<string> knownPaths,
        IServiceCollection services
    )
    {
        var problems = new List<string>();
        var ignored = new List<(string Source, string Advice)>();
        foreach (var (name, source) in SettingNames.FindUnknown(configuration, this, knownPaths))
        {
            if (!_unsupported.TryGetValue(name, out var setting))
            {
                problems.Add($"{source} is not a setting of this program.{SettingNames.FormatSuggestion(name, Names)}");
            }
            else if (setting.IsRefused)
            {
                problems.Add($"{source} is not a setting of this program. {setting.Advice}");
            }
            else
            {
                ignored.Add((source, setting.Advice));
            }
        }

        services.AddHostedService(provider => new IgnoredSettingsWarning(
            ignored,
            provider.GetRequiredService<ILogger<IgnoredSettingsWarning>>()
        ));
        return problems;
    }

    private sealed record Unsupported(string Advice, bool IsRefused);

    /// <param name="Register">Registers an options instance with its defaults, and returns it for binding.</param>
    private sealed record Section(
        Func<IServiceCollection, object> Register,
        List<Func<object, IEnumerable<string>>> Validators
    );
}
