namespace Actors.Api.Auth;

/// <summary>Reduces a User-Agent header to what helps users recognise their own sessions.</summary>
internal static class BrowserNames
{
    // The order matters, because most browsers also name the ones that they derive from.
    private static readonly (string Marker, string Name)[] s_browsers =
    [
        ("Edg", "Edge"),
        ("Firefox/", "Firefox"),
        ("FxiOS/", "Firefox"),
        ("Chrome/", "Chrome"),
        ("CriOS/", "Chrome"),
        ("Safari/", "Safari"),
    ];
    private static readonly (string Marker, string Name)[] s_systems =
    [
        ("Android", "Android"),
        ("iPhone", "iOS"),
        ("iPad", "iPadOS"),
        ("Windows", "Windows"),
        ("Macintosh", "macOS"),
        ("CrOS", "ChromeOS"),
        ("Linux", "Linux"),
    ];

    /// <summary>Returns a text such as <c>Firefox, Windows</c>, or null if neither is recognised.</summary>
    public static string? Describe(string userAgent)
    {
        string[] names = [.. FindFirst(s_browsers, userAgent), .. FindFirst(s_systems, userAgent)];
        return names.Length == 0 ? null : string.Join(", ", names);
    }

    private static IEnumerable<string> FindFirst((string Marker, string Name)[] candidates, string userAgent) =>
        candidates
            .Where(candidate => userAgent.Contains(candidate.Marker, StringComparison.Ordinal))
            .Select(candidate => candidate.Name)
            .Take(1);
}
