namespace Actors.Api.Branding;

/// <summary>Writes the style sheet that replaces the default colours of web/src/shared/styles/tokens.css.</summary>
internal static class ThemeStyleSheet
{
    /// <remarks>The selectors start with <c>html</c>, so that they win in any order of the style sheets.</remarks>
    public static string Create(Palette palette)
    {
        var light = Declare(GetSharedTokens(palette).Concat(GetTokens(palette.Light)));
        var dark = Declare(GetTokens(palette.Dark));
        return $$"""
            html:root { {{light}} }
            html .on-dark { {{dark}} }
            @media screen and (prefers-color-scheme: dark) {
              html:root { {{dark}} }
            }

            """;
    }

    public static IEnumerable<(string Name, string Colour)> GetSharedTokens(Palette palette) =>
        [
            ("deep", palette.Deep),
            ("night", palette.Night),
            ("edge", palette.Edge),
            .. palette.Rings.Select((colour, index) => ($"ring-{index + 1}", colour)),
        ];

    public static IEnumerable<(string Name, string Colour)> GetTokens(ColourScheme scheme) =>
        [
            ("accent", scheme.Accent),
            ("accent-soft", scheme.AccentSoft),
            ("on-accent", scheme.OnAccent),
            ("ink", scheme.Ink),
            ("ink-soft", scheme.InkSoft),
            ("line", scheme.Line),
            ("ground", scheme.Ground),
            ("paper", scheme.Paper),
        ];

    private static string Declare(IEnumerable<(string Name, string Colour)> tokens) =>
        string.Join(' ', tokens.Select(token => $"--{token.Name}: {token.Colour};"));
}
