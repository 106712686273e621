namespace Actors.Localization;

/// <summary>Reads a code, number or date from any keyboard, like <c>web/src/shared/text/typed-code.ts</c>.</summary>
public static class TypedCode
{
    /// <summary>Converts the digits of all scripts to ASCII, and removes direction marks.</summary>
    public static string Normalize(string text) =>
        Ascii.IsValid(text) ? text : string.Concat(BidiText.RemoveMarks(text).Select(ToAsciiDigit));

    private static char ToAsciiDigit(char character) =>
        char.IsDigit(character) ? (char)('0' + CharUnicodeInfo.GetDecimalDigitValue(character)) : character;
}
