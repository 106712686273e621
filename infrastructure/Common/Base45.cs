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

    /// <summary>Returns the bytes, or null if the text is not valid Base45.</summary>
    public static byte[]? Decode(ReadOnlySpan<char> text)
    {
        if (text.Length % 3 == 1)
        {
            return null;
        }

        var bytes = new byte[text.Length * 2 / 3];
        var length = 0;
        for (var start = 0; start < text.Length; start += 3)
        {
            var isPair = start + 2 < text.Length;
            var value = 0;
            for (var index = start + (isPair ? 2 : 1); index >= start; index--)
            {
                var digit = Alphabet.IndexOf(text[index], StringComparison.Ordinal);
                if (digit < 0)
                {
                    return null;
                }

                value = value * 45 + digit;
            }

            if (value > (isPair ? ushort.MaxValue : byte.MaxValue))
            {
                return null;
            }

            if (isPair)
            {
                bytes[length++] = (byte)(value >> 8);
            }

            bytes[length++] = (byte)value;
        }

        return bytes;
    }
}
