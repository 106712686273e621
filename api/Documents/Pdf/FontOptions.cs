namespace Actors.Api.Pdf;

/// <summary>Where badges and tickets find fonts for the scripts that the bundled fonts do not cover.</summary>
[PerProcess]
public sealed class FontOptions : ISettings
{
    public static string Section => "Fonts";

    /// <summary>A folder with more TrueType or OpenType fonts. Default: none.</summary>
    [NotSecret]
    public string? Folder { get; set; }

    /// <summary>Whether the fonts of the operating system are used. Default: true.</summary>
    public bool UseSystemFonts { get; set; } = true;
}
