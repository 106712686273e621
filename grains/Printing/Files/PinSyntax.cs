namespace Actors.Printing;

/// <summary>The form of the PIN that identifies a print file.</summary>
public static class PinSyntax
{
    private const int MaxPinLength = 64;

    /// <summary>
    /// Returns whether a string is 1 to 64 ASCII letters or digits. Check this before using a PIN as a grain key.
    /// </summary>
    public static bool IsWellFormed(string pin) =>
        pin.Length is > 0 and <= MaxPinLength && pin.All(char.IsAsciiLetterOrDigit);
}
