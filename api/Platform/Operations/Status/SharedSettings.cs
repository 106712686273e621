namespace Actors.Api.Operations;

/// <summary>
/// Compares the settings that the processes of a cluster must share. Its findings name settings, never their values.
/// Secrets are stored masked, so a missing secret is found, but a different one is not.
/// </summary>
internal sealed class SharedSettings
{
    private readonly Dictionary<string, Dictionary<string, SettingInfo>> _byProcess;

    /// <param name="settings">The effective settings of each process, by its name.</param>
    /// <param name="isShared">Returns whether the processes must agree on a setting.</param>
    public SharedSettings(IReadOnlyDictionary<string, SettingInfo[]> settings, Func<string, bool> isShared) =>
        _byProcess = settings.ToDictionary(
            process => process.Key,
            process =>
                process
                    .Value.Where(setting => isShared(setting.Name))
                    .DistinctBy(setting => setting.Name, StringComparer.OrdinalIgnoreCase)
                    .ToDictionary(setting => setting.Name, StringComparer.OrdinalIgnoreCase),
            StringComparer.Ordinal
        );

    /// <summary>Returns whether a process has a setting in its configuration.</summary>
    public bool IsConfigured(ProcessInfo process, string name) => Find(process, name) is { Sources.Count: > 0 };

    /// <summary>Returns a finding for each process that lacks settings, and one for the settings that differ.</summary>
    /// <param name="section">The only section to compare, or null for all.</param>
    public IEnumerable<Finding> Compare(IEnumerable<ProcessInfo> running, string? section = null)
    {
        var processes = running
            .Where(process => _byProcess.ContainsKey(process.Name))
            .OrderBy(process => process.Name, StringComparer.Ordinal)
            .ToList();
        var configured = processes
            .SelectMany(process => _byProcess[process.Name].Values, (process, setting) => (process, setting))
            .Where(item => item.setting.Sources.Count > 0)
            .Where(item => section is null || GetSection(item.setting.Name) == section)
            .GroupBy(item => item.setting.Name, StringComparer.OrdinalIgnoreCase)
            .OrderBy(holders => holders.Key, StringComparer.Ordinal)
            .ToList();
        foreach (var process in processes)
        {
            var missing = configured.FindAll(holders => holders.Any(holder => Lacks(process, holder.setting)));
            if (missing.Count > 0)
            {
                yield return DescribeMissing(process, missing[0].First().process, missing.Select(item => item.Key));
            }
        }

        var differing = configured.FindAll(holders => holders.DistinctBy(item => item.setting.Value).Skip(1).Any());
        if (differing.Count > 0)
        {
            var first = differing[0].DistinctBy(item => item.setting.Value).ToList();
            yield return Findings.Create(
                StatusSubjects.Processes,
                FindingLevel.Warning,
                Translatable(
                    "The processes have different values for {settings}.",
                    string.Join(", ", differing.Select(holders => holders.Key))
                ),
                Translatable(
                    "Compare {process} and {other} in Settings › Configuration. Give all processes the same values, and restart them.",
                    first[0].process.Name,
                    first[1].process.Name
                )
            );
        }
    }

    private static string GetSection(string name) => name.Split(':')[0];

    private static Finding DescribeMissing(ProcessInfo process, ProcessInfo holder, IEnumerable<string> names)
    {
        var settings = string.Join(", ", names);
        return Findings.Create(
            StatusSubjects.Processes,
            FindingLevel.Warning,
            process.Role is ProcessRole.Silo
                ? Translatable("The silo {process} lacks {settings}.", process.Name, settings)
                : Translatable("The API process {process} lacks {settings}.", process.Name, settings),
            Translatable(
                "Copy these settings from the configuration of {other}, and restart {process}.",
                holder.Name,
                process.Name
            )
        );
    }

    /// <summary>A default with the same value is enough. A silo does not read every section.</summary>
    private bool Lacks(ProcessInfo process, SettingInfo wanted)
    {
        if (Find(process, wanted.Name) is { } own)
        {
            return own.Sources.Count == 0 && own.Value != wanted.Value;
        }

        // An entry with a name of the operator's choice, such as a server, is listed only where it is configured.
        var prefix = $"{GetSection(wanted.Name)}:";
        return _byProcess[process.Name].Keys.Any(name => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
    }

    private SettingInfo? Find(ProcessInfo process, string name) =>
        _byProcess.GetValueOrDefault(process.Name)?.GetValueOrDefault(name);
}
