namespace Actors;

/// <summary>The Base45 encoding (RFC 9285), which uses the alphabet of a QR code's alphanumeric mode.</summary>
public static class Base45
{
    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    /// <summary>Encodes each pair of bytes as three characters, and a trailing single byte as two.</summary>
    public static string Encode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length * 3 / 2 + 1);
        while (bytes is [var high, var low, .. var rest])
        {
            var value = high << 8 | low;
            text.Append(Alphabet[value % 45]).Append(Alphabet[value / 45 % 45]).Append(Alphabet[value / (45 * 45)]);
            bytes = rest;
        }

        return bytes is [var last]
            ? text.Append(Alphabet[last % 45]).Append(Alphabet[last / 45]).ToString()
            : text.ToString();
    }
}
