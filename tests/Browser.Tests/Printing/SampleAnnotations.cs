namespace Actors.Browser.Tests.Printing;

/// <summary>Annotations for <see cref="PdfBuilder.WithAnnotations"/>. None has an appearance stream.</summary>
internal static class SampleAnnotations
{
    /// <summary>A link as word processors write it: with the flag for printing, but without a border.</summary>
    public const string Link = "/Subtype /Link /F 4 /BS << /W 0 >> /A << /S /URI /URI (https://example.org) >>";

    /// <summary>A text field with the value "Широкий шов". Its letters are much wider than question marks.</summary>
    public const string CyrillicField =
        "/Subtype /Widget /FT /Tx /F 4 /T (name) /DA (/F1 40 Tf 0 g) "
        + "/V <FEFF042804380440043E043A0438043900200448043E0432>";

    public const string Square = "/Subtype /Square /F 4 /C [0 0 0] /IC [0 0 0]";

    public const string SquareForTheScreen = "/Subtype /Square /C [0 0 0] /IC [0 0 0]";
}
