namespace Actors.Permits;

/// <summary>
/// Encodes an error as a code and its arguments, so that it can be stored now and translated when it is shown. The
/// format is a JSON array of strings, such as <c>["NotAList","champs"]</c>.
/// </summary>
internal static class CodedText
{
    private const int MaxValueLength = 150;

    public static string Encode<TCode>(TCode code, params string[] values)
        where TCode : struct, Enum
    {
        string[] parts = [code.ToString(), .. values.Select(Truncate)];
        return Encoding.UTF8.GetString(DossierCodec.Encode(parts));
    }

    /// <summary>Returns the code and its arguments. The code is null for plain text or an unknown code.</summary>
    public static (TCode? Code, string[] Values) Decode<TCode>(string text)
        where TCode : struct, Enum
    {
        if (!text.StartsWith("[\"", StringComparison.Ordinal))
        {
            return (null, []);
        }

        try
        {
            var parts = DossierCodec.Decode<string[]>(Encoding.UTF8.GetBytes(text));
            if (Enum.TryParse<TCode>(parts[0], out var code))
            {
                return (code, parts[1..]);
            }
        }
        catch (JsonException)
        {
            // This is a plain message that happens to start like a JSON array.
        }

        return (null, []);
    }

    private static string Truncate(string value) =>
        value.Length <= MaxValueLength ? value : value[..MaxValueLength] + "…";
}
