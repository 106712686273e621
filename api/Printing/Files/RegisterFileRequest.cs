using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Printing;

/// <summary>A request to register a file: <c>{"surname","number","filename","source"?,"options":{…}}</c>.</summary>
internal sealed class RegisterFileRequest : PrintOptionsRequest
{
    private const int MaxNameLength = 255;
    private const int MaxSourceLength = 64;
    private const int MaxExtensionLength = 16;
    private const string UnknownSource = "unknown";

    public string? Surname { get; init; }

    public string? Number { get; init; }

    [Required(AllowEmptyStrings = true, ErrorMessage = PrintApiRequestBodies.MissingFieldMessage)]
    public string? Filename
    {
        get;
        init => field = value is null ? null : Sanitize(value, MaxNameLength);
    }

    [AllowNull]
    public string Source
    {
        get;
        init => field = Sanitize(value ?? UnknownSource, MaxSourceLength);
    } = UnknownSource;

    /// <summary>
    /// Returns a file name's extension: the first run of letters, digits and underscores after the last dot. Returns
    /// null if there is none.
    /// </summary>
    /// <remarks>
    /// The result is used in a file name on disk, so a non-ASCII or overlong extension is replaced with <c>pdf</c>.
    /// </remarks>
    public static string? GetExtension(string name)
    {
        var word = string.Concat(
            name[(name.LastIndexOf('.') + 1)..]
                .SkipWhile(character => !IsWordCharacter(character))
                .TakeWhile(IsWordCharacter)
        );
        if (word.Length == 0)
        {
            return null;
        }

        var isAscii = word.All(character => char.IsAsciiLetterOrDigit(character) || character == '_');
        return isAscii && word.Length <= MaxExtensionLength ? word : "pdf";
    }

    /// <summary>
    /// Removes control characters and keeps the last <paramref name="max"/> characters, so that a long file name keeps
    /// its extension.
    /// </summary>
    public static string Sanitize(string text, int max)
    {
        var kept = string.Concat(text.Where(character => !char.IsControl(character)));
        var start = Math.Max(0, kept.Length - max);
        return kept[(start > 0 && char.IsLowSurrogate(kept[start]) ? start + 1 : start)..];
    }

    private static bool IsWordCharacter(char character) => char.IsLetterOrDigit(character) || character == '_';
}
