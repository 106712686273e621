namespace Actors;

/// <summary>The Base45 encoding (RFC 9285), which uses the alphabet of a QR code's alphanumeric mode.</summary>
public static class Base45
{
    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    /// <summary>Encodes each pair of bytes as three characters, and a trailing single byte as two.</summary>
    public static string Encode(ReadOnlySpan<byte> bytes)
    {
        var text = new char[(bytes.Length * 3 + 1) / 2];
        var length = 0;
        for (var index = 0; index < bytes.Length; index += 2)
        {
            var isPair = index + 1 < bytes.Length;
            var value = isPair ? bytes[index] << 8 | bytes[index + 1] : bytes[index];
            text[length++] = Alphabet[value % 45];
            text[length++] = Alphabet[value / 45 % 45];
            if (isPair)
            {
                text[length++] = Alphabet[value / (45 * 45)];
            }
        }

        return new string(text);
    }
}
