namespace Actors.Api.Tallying.Attendees;

/// <summary>Reads the text of a ticket's QR code that a handheld scanner has typed into a search field.</summary>
internal static class TypedQrText
{
    /// <summary>It fits the QR code of a ticket with the most data, and is longer than any barcode.</summary>
    public const int MaxLength = 2_500;

    private const string Prefix = "AC1:";

    /// <summary>The characters of a QR code that arrive as others if a US scanner types on a French layout.</summary>
    private const string UsKeys = "AQWZM1234567890:$%*-./";
    private const string FrenchKeys = "QAZW?&é\"'(-è_çàM458):!";

    public static bool IsQrText(string? search) => ListReadings(search).Any();

    /// <summary>Returns the texts that the scanner may have read. Only a signature can tell which is right.</summary>
    public static IEnumerable<string> ListReadings(string? search)
    {
        var typed = search?.Trim() ?? "";

        // The text has no lower case, unless Caps Lock has inverted it.
        string[] readings = [typed.ToUpperInvariant(), string.Concat(typed.Select(ToUsKey))];
        foreach (var reading in readings.Where(text => text.StartsWith(Prefix, StringComparison.Ordinal)))
        {
            yield return reading;

            // A scanner appends to the previous code if that is still in the field.
            if (reading.LastIndexOf(Prefix, StringComparison.Ordinal) is > 0 and var start)
            {
                yield return reading[start..];
            }
        }
    }

    private static char ToUsKey(char typed) =>
        FrenchKeys.IndexOf(typed, StringComparison.Ordinal) is >= 0 and var index ? UsKeys[index] : typed;
}
