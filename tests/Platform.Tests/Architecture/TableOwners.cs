using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Reads the tables and their owners from the schema scripts.</summary>
internal static partial class TableOwners
{
    [GeneratedRegex(
        @"^(?:-- Owner: (?<owner>\S+)\r?\n)?(?<verb>CREATE|DROP) (?:\w+ )?TABLE (?:IF (?:NOT )?EXISTS )?(?<table>\w+)",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 10_000
    )]
    private static partial Regex TablePattern { get; }

    /// <summary>Returns the folder of each table's owner, or null if the script should name one but does not.</summary>
    /// <remarks>A module without areas owns the tables of its scripts, so these need no line.</remarks>
    public static Dictionary<string, string?> Read()
    {
        var owners = new Dictionary<string, string?>(StringComparer.Ordinal);
        var scripts = ((string[])["infrastructure", "grains"]).SelectMany(layer =>
            Directory.EnumerateFiles(Repository.PathOf(layer), "*.sql", SearchOption.AllDirectories)
        );
        foreach (var script in scripts.Order(StringComparer.Ordinal))
        {
            var path = Path.GetRelativePath(Repository.PathOf(""), script).Split(Path.DirectorySeparatorChar);
            var module = path is ["grains", not "Tallying", ..] ? $"grains/{path[1]}" : null;
            foreach (var groups in TablePattern.Matches(File.ReadAllText(script)).Select(match => match.Groups))
            {
                if (groups["verb"].Value == "DROP")
                {
                    owners.Remove(groups["table"].Value);
                }
                else
                {
                    owners[groups["table"].Value] = groups["owner"].Success ? groups["owner"].Value : module;
                }
            }
        }

        return owners;
    }
}
