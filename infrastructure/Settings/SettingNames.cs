using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.Configuration.EnvironmentVariables;
using Microsoft.Extensions.Configuration.Json;

namespace Actors.Settings;

/// <summary>Detects unknown settings and suggests the closest known name.</summary>
public static class SettingNames
{
    /// <summary>
    /// Returns each unknown setting in files, arguments and environment variables, with a description of its source. An
    /// environment variable is checked only if it starts with a known section name, such as <c>Mail__</c>, or if the
    /// catalog lists it as unsupported.
    /// </summary>
    internal static IReadOnlyDictionary<string, string> FindUnknown(
        IConfigurationRoot configuration,
        SettingsCatalog catalog,
        IReadOnlySet<string> knownPaths
    )
    {
        var unknown = new SortedDictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var provider in configuration.Providers)
        {
            foreach (var path in GetLeafPaths(provider, parent: null))
            {
                var section = path.Split(':')[0];

                // The environment also holds other programs' variables. Check MAIL__HOST, but ignore MAIL=/var/mail/x.
                var shouldCheck =
                    provider is EnvironmentVariablesConfigurationProvider
                        ? path.Contains(':', StringComparison.Ordinal) && catalog.IsSection(section)
                        : provider is JsonConfigurationProvider or CommandLineConfigurationProvider
                            || catalog.IsSection(section);
                var isUnknown = shouldCheck && !catalog.IsFrameworkSetting(section) && !knownPaths.Contains(path);
                if (isUnknown || catalog.IsUnsupported(path))
                {
                    unknown.TryAdd(path, DescribeSource(provider, path));
                }
            }
        }

        return unknown;
    }

    /// <summary>Returns " Did you mean X?" if one of the names is similar, or an empty string otherwise.</summary>
    public static string FormatSuggestion(string name, IEnumerable<string> names)
    {
        var best = names
            .Select(candidate =>
                (candidate, distance: GetLevenshteinDistance(name.ToUpperInvariant(), candidate.ToUpperInvariant()))
            )
            .OrderBy(pair => pair.distance)
            .FirstOrDefault();
        return best.candidate is not null && best.distance <= Math.Max(2, name.Length / 4)
            ? $" Did you mean {best.candidate}?"
            : "";
    }

    private static string DescribeSource(IConfigurationProvider provider, string path) =>
        provider switch
        {
            EnvironmentVariablesConfigurationProvider =>
                $"The environment variable {path.Replace(":", "__", StringComparison.Ordinal)}",
            CommandLineConfigurationProvider => $"The argument --{path}",
            JsonConfigurationProvider json => $"{path} in {json.Source.Path}",
            _ => path,
        };

    private static IEnumerable<string> GetLeafPaths(IConfigurationProvider provider, string? parent)
    {
        foreach (var key in provider.GetChildKeys([], parent).Distinct(StringComparer.OrdinalIgnoreCase))
        {
            var path = parent is null ? key : $"{parent}:{key}";

            // Some providers list a section's name as a key with an empty value. That is not a setting.
            if (provider.TryGet(path, out var value) && (parent is not null || !string.IsNullOrEmpty(value)))
            {
                yield return path;
            }

            foreach (var leaf in GetLeafPaths(provider, path))
            {
                yield return leaf;
            }
        }
    }

    private static int GetLevenshteinDistance(string a, string b)
    {
        var row = Enumerable.Range(0, b.Length + 1).ToArray();
        for (var i = 1; i <= a.Length; i++)
        {
            var diagonal = row[0];
            row[0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var substitution = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.Min(substitution, Math.Min(row[j], row[j - 1]) + 1);
            }
        }

        return row[^1];
    }
}
