using System.Text.RegularExpressions;

namespace Actors.Tallying.Events;

/// <summary>Removes the names of readers, which are often the names of volunteers.</summary>
internal static partial class AnonymousReaders
{
    /// <summary>The name of every anonymised reader. It is not empty, because an empty name stands for staff.</summary>
    public const string Name = "–";

    /// <summary>Returns what replaces the name in a scan. A scan by staff keeps its empty name.</summary>
    public static string Replace(string name) => name.Length == 0 ? "" : Name;

    public static TallyEvent RemoveNames(TallyEvent scan) =>
        scan with
        {
            ReaderName = Replace(scan.ReaderName),
            Gate = null,
        };

    /// <summary>Replaces the names in a JSON column of the scan log, at any depth and even if it is corrupt.</summary>
    public static string? ReplaceInJson(string? json) =>
        json is null ? null : ReaderNameProperty().Replace(json, $"\"reader_name\":\"{Name}\"");

    [GeneratedRegex("\"reader_name\":\"(?:[^\"\\\\]|\\\\.)+\"", RegexOptions.None, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex ReaderNameProperty();
}
