namespace Actors.Api.Printing;

/// <summary>Interprets the response of convert.sh to <c>list</c>, and names the Debian packages to install.</summary>
internal static class ConverterGaps
{
    private const string LibheifVersionPrefix = "libheif:";

    public static ConverterGap NoSandbox { get; } =
        new(
            "bubblewrap, or permission to run it",
            Translatable("Only PDF, JPEG and PNG files can be printed."),
            Translatable("Set up the converter as the installation guide describes, or install bubblewrap."),
            IsFault: false
        );

    public static ConverterGap NoResponse { get; } =
        new(
            "a response from Print:Converter",
            Translatable("The document converter is not responding."),
            Translatable("Start it, and check the setting Print:Converter."),
            IsFault: true
        );

    /// <param name="words">The supported formats, and words such as <c>lacks:formulas</c>.</param>
    public static ImmutableArray<ConverterGap> Find(string[] words) =>
        [
            .. FindMissingPrograms(words),
            .. words.Distinct(StringComparer.Ordinal).Select(word => DescribeFault(word, words)).OfType<ConverterGap>(),
        ];

    private static IEnumerable<ConverterGap> FindMissingPrograms(string[] words)
    {
        (string Word, string Name, string Packages, LocalizableText Effect)[] programs =
        [
            ("tiff", "libvips or img2pdf", "libvips-tools img2pdf", CannotPrint("HEIC, WebP, TIFF, GIF")),
            ("docx", "LibreOffice Writer", Office("writer"), CannotPrint("DOCX, DOC, ODT, RTF, TXT, CSV")),
            ("xlsx", "LibreOffice Calc", Office("calc"), CannotPrint("XLSX, XLS, ODS")),
            ("pptx", "LibreOffice Impress", Office("impress"), CannotPrint("PPTX, PPT, ODP")),
            ("pwg", "cups-filters", "cups-filters-core-drivers poppler-utils", CannotPrint("PWG, URF")),
            ("gray", "Ghostscript", "ghostscript", Translatable("Documents cannot be converted to black and white.")),
        ];
        return programs
            .Where(need => !words.Contains(need.Word))
            .Select(need => new ConverterGap(need.Name, need.Effect, Install(need.Packages), IsFault: false));
    }

    private static ConverterGap? DescribeFault(string word, string[] words) =>
        word switch
        {
            "lacks:formulas" => CreateFault(
                "LibreOffice Math",
                Translatable("Formulas are missing from printed documents."),
                "libreoffice-math-nogui"
            ),
            "lacks:cjk" => CreateFault(
                "fonts for Chinese, Japanese and Korean",
                Translatable("Chinese, Japanese and Korean text is printed as empty boxes."),
                "fonts-noto-cjk"
            ),
            "lacks:scripts" => CreateFault(
                "fonts for Hindi, Thai and other scripts",
                Translatable("Hindi, Thai and other scripts are printed as empty boxes."),
                "fonts-noto-core"
            ),
            "lacks:emoji" => CreateFault(
                "a font for emoji",
                Translatable("Emoji are printed as empty boxes."),
                "fonts-symbola"
            ),
            "lacks:metrics" => CreateFault(
                "substitutes for Microsoft's fonts",
                Translatable("Lines and pages may break in other places than in Microsoft Office."),
                "fonts-liberation2 fonts-crosextra-carlito fonts-crosextra-caladea"
            ),
            "lacks:hevc" => CreateFault("libheif's HEVC decoder", CannotPrint("HEIC"), "libheif-plugin-libde265"),
            "lacks:hdr" => DescribeOldLibheif(words),
            _ => null,
        };

    private static ConverterGap DescribeOldLibheif(string[] words)
    {
        var version = Array.Find(words, word => word.StartsWith(LibheifVersionPrefix, StringComparison.Ordinal));
        return new(
            "libheif 1.18 or newer, with heif-convert",
            Translatable(
                "HDR photos from recent iPhones cannot be printed. The converter has libheif {version}.",
                version?[LibheifVersionPrefix.Length..] ?? "–"
            ),
            Translatable(
                "Install version 1.18 or newer of {packages}, as in Debian 13. Debian 12's backport is not secure.",
                "libheif1 libheif-plugin-libde265 libheif-examples"
            ),
            IsFault: false
        );
    }

    private static ConverterGap CreateFault(string name, LocalizableText effect, string packages) =>
        new(name, effect, Install(packages), IsFault: true);

    private static string Office(string program) => $"libreoffice-{program}-nogui poppler-utils";

    private static LocalizableText CannotPrint(string formats) =>
        Translatable("These formats cannot be printed: {formats}.", formats);

    private static LocalizableText Install(string packages) =>
        Translatable("Install on the converter’s machine: {packages}.", packages);
}
