namespace Actors.Api.Pages;

/// <summary>The style sheet of <see cref="SmallPage"/>.</summary>
internal static class SmallPageStyle
{
    /// <summary>
    /// The rules of the style sheet. They follow web/src/shared/styles/page.css, but are inline so that an error page
    /// needs no other request to be readable.
    /// </summary>
    private const string Rules = """
        *{box-sizing:border-box}
        body{display:flex;flex-direction:column;min-height:100dvh;margin:0;font:1rem/1.5 system-ui,sans-serif;
        color:var(--ink);background:var(--paper);overflow-wrap:anywhere}
        header,footer{display:flex;flex-wrap:wrap;align-items:center;padding:0 max(1rem,50% - 30rem)}
        header a{display:flex;align-items:center;gap:.625rem;min-height:4.25rem;color:inherit;font-size:1.125rem;
        font-weight:600;line-height:1.2;text-decoration:none}
        header img{max-width:min(10rem,22vw);border-radius:.25rem;object-fit:contain}
        main{width:min(34rem,100%);margin:0 auto;padding:clamp(.25rem,4vw - .75rem,2rem) 1rem 2.5rem}
        h1{margin:0 0 1.25rem;padding-block:3rem 1.25rem;padding-inline:1.25rem 3.5rem;border-radius:1.25rem;color:#fff;
        background:var(--cover);font-size:1.625rem;line-height:1.15;letter-spacing:-.025em;hyphens:auto}
        [dir=rtl]{--inline-end:0%}
        [dir=rtl] h1{letter-spacing:normal}
        ul{padding:0;list-style:none}
        li{margin:.5rem 0;padding:.75rem 1rem;border:1px solid var(--line);border-radius:.75rem;white-space:pre-line}
        li.self{border-color:var(--ink);background:var(--accent-soft)}
        a{color:var(--accent);text-underline-offset:.2em}
        small{color:var(--ink-soft);font-size:.875rem}
        button,a.go{display:block;width:100%;margin-top:1rem;padding:.75rem 1rem;border:0;border-radius:.75rem;
        color:var(--on-accent);background:var(--accent);font:inherit;font-weight:600;text-align:center;
        text-decoration:none;cursor:pointer}
        form+form button{color:var(--ink);background:none;box-shadow:inset 0 0 0 1px var(--ink-soft)}
        :focus-visible{outline:3px solid var(--ink);outline-offset:2px}
        footer{gap:.75rem clamp(1rem,3vw,1.5rem);margin-top:auto;padding-block:1.25rem;
        border-top:2px solid var(--accent);background:var(--ground);font-size:.875rem}
        footer a{color:inherit}
        """;

    public static string Create(Palette palette)
    {
        var rings = palette.Rings;
        var cover =
            $"radial-gradient(circle at var(--inline-end,100%) 0,{rings[0]} 19px,{rings[1]} 20px 34px,"
            + $"{rings[2]} 35px 50px,{rings[3]} 51px 65px,{rings[4]} 66px 80px,#0000 81px) {palette.Deep}";
        var sheet = $$"""
            :root{color-scheme:light dark;--cover:{{cover}};{{FormatColours(palette.Light)}} }
            @media(prefers-color-scheme:dark){ :root{ {{FormatColours(palette.Dark)}} } }
            {{Rules}}
            """;

        // Browsers normalise line endings before they compare the style sheet with its hash.
        return sheet.ReplaceLineEndings("\n");
    }

    private static string FormatColours(ColourScheme colours) =>
        $"--accent:{colours.Accent};--accent-soft:{colours.AccentSoft};--on-accent:{colours.OnAccent};"
        + $"--ink:{colours.Ink};--ink-soft:{colours.InkSoft};--line:{colours.Line};"
        + $"--ground:{colours.Ground};--paper:{colours.Paper}";
}
