using System.Collections.Concurrent;

namespace Actors.Api.Pdf;

/// <summary>
/// Finds a font for each character: a bundled font if possible, else an installed one. It is thread-safe. The installed
/// fonts are listed once, when the first character needs them.
/// </summary>
public sealed class FontLibrary
{
    private const int MaxInstalledFiles = 5_000;
    private const int MaxFolderDepth = 6;

    /// <summary>The bundled families in order of preference. <c>web/build/fonts.ts</c> copies their files.</summary>
    private static readonly string[] s_bundledFamilies =
    [
        "NotoSans",
        "NotoSansArabic",
        "NotoSansHebrew",
        "NotoSansDevanagari",
        "NotoSansThai",
        "NotoEmoji",
    ];

    private readonly Lazy<FontFace[]> _regular = new(() => OpenBundled("400Regular"));
    private readonly Lazy<FontFace[]> _bold = new(() => OpenBundled("700Bold"));
    private readonly Lazy<FontFace[]> _installed;
    private readonly ConcurrentDictionary<(string Language, bool IsBold), FontFace[]> _rankings = new();

    public FontLibrary(FontOptions options) => _installed = new(() => OpenInstalled(options));

    public static string BundledFolder => Path.Combine(AppContext.BaseDirectory, "wwwroot", "fonts");

    /// <summary>Returns the best font that has all characters of a grapheme cluster, or null.</summary>
    /// <param name="language">A BCP 47 tag, which decides between Chinese, Japanese and Korean fonts.</param>
    public FontFace? Find(string cluster, bool isBold, string language)
    {
        var bundled = isBold ? _bold.Value : _regular.Value;
        return FindIn(bundled, cluster) ?? FindIn(GetInstalled(language, isBold), cluster);
    }

    private FontFace[] GetInstalled(string language, bool isBold) =>
        _rankings.GetOrAdd(
            (CjkLanguages.GetClosest(language), isBold),
            static (key, installed) => Rank(installed.Value, key.Language, key.IsBold),
            _installed
        );

    private static FontFace? FindIn(FontFace[] fonts, string cluster) =>
        Array.Find(fonts, font => CanDraw(font, cluster));

    private static bool CanDraw(FontFace font, string cluster)
    {
        foreach (var character in cluster.EnumerateRunes())
        {
            if (!IsInvisible(character) && !font.CanDraw(character))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Joiners, direction marks and variation selectors affect shaping, but need no glyph.</summary>
    private static bool IsInvisible(Rune character) =>
        character.Value
            is 0xAD
                or 0x34F
                or 0x61C
                or (>= 0x180B and <= 0x180F)
                or (>= 0x200B and <= 0x200F)
                or (>= 0x2060 and <= 0x2069)
                or (>= 0xFE00 and <= 0xFE0F)
                or 0xFEFF
                or (>= 0xE0000 and <= 0xE0FFF);

    /// <summary>Puts the language's own fonts first, then those that look most like the bundled ones.</summary>
    private static FontFace[] Rank(FontFace[] fonts, string cjkLanguage, bool isBold)
    {
        var families = CjkLanguages.GetFamilies(cjkLanguage);
        var weight = isBold ? FontFace.BoldWeight : FontFace.RegularWeight;
        return
        [
            .. fonts
                .OrderBy(font => families.Contains(font.Family) ? families.IndexOf(font.Family) : families.Length)
                .ThenBy(font => font.IsItalic)
                .ThenBy(font => font.Family.Contains("Mono", StringComparison.Ordinal))
                .ThenByDescending(font => font.Family.StartsWith("Noto Sans", StringComparison.Ordinal))
                .ThenByDescending(font => font.Family.Contains("Sans", StringComparison.Ordinal))
                .ThenBy(font => Math.Abs(font.Weight - weight))
                .ThenBy(font => font.Family, StringComparer.Ordinal),
        ];
    }

    private static FontFace[] OpenBundled(string weight) =>
        [
            .. s_bundledFamilies.SelectMany(family =>
                FontFace.Open(Path.Combine(BundledFolder, $"{family}_{weight}.ttf"))
            ),
        ];

    private static FontFace[] OpenInstalled(FontOptions options)
    {
        string?[] folders = [options.Folder, .. options.UseSystemFonts ? GetSystemFolders() : []];
        var search = new EnumerationOptions { RecurseSubdirectories = true, MaxRecursionDepth = MaxFolderDepth };
        return
        [
            .. folders
                .Where(Directory.Exists)
                .SelectMany(folder => Directory.EnumerateFiles(folder!, "*", search).Order(StringComparer.Ordinal))
                .Where(path => Path.GetExtension(path).ToUpperInvariant() is ".TTF" or ".OTF" or ".TTC" or ".OTC")
                .Take(MaxInstalledFiles)
                .SelectMany(OpenIfReadable)
                // The Last Resort font of macOS has a placeholder for every character.
                .Where(font => !font.Family.Contains("Resort", StringComparison.Ordinal)),
        ];
    }

    private static IReadOnlyList<FontFace> OpenIfReadable(string path)
    {
        try
        {
            return FontFace.Open(path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Font folders often contain broken links. The badge preview reports any characters that are left out.
            return [];
        }
    }

    private static string[] GetSystemFolders()
    {
        var user = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData);
        var personal = Environment.GetFolderPath(Environment.SpecialFolder.Fonts);
        if (OperatingSystem.IsWindows())
        {
            return [personal, Path.Combine(user, "Microsoft", "Windows", "Fonts")];
        }

        return OperatingSystem.IsMacOS()
            ? ["/System/Library/Fonts", "/Library/Fonts", personal]
            : ["/usr/share/fonts", "/usr/local/share/fonts", user.Length > 0 ? Path.Combine(user, "fonts") : ""];
    }
}
