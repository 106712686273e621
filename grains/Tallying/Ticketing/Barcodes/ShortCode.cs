using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying.Ticketing;

/// <summary>
/// Formats and parses the short code that is printed under a QR code, which staff can type instead of scanning.
/// </summary>
/// <remarks>
/// A short code is the first 40 bits of an HMAC, written as 8 characters of Crockford's Base32. Readers do not have the
/// HMAC key, so they must be online to look up a code.
/// </remarks>
public static class ShortCode
{
    private const int Length = 8;
    private const string Alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
    private const int BitsPerCharacter = 5;
    private const int MaxInputLength = 64;

    /// <summary>Encodes the first 40 bits of a hash.</summary>
    internal static string FromHash(ReadOnlySpan<byte> hash)
    {
        var bits = BinaryPrimitives.ReadUInt64BigEndian(hash);
        var code = new char[Length];
        for (var i = 0; i < Length; i++)
        {
            code[i] = Alphabet[(int)(bits >> (64 - BitsPerCharacter))];
            bits <<= BitsPerCharacter;
        }

        return new string(code);
    }

    /// <summary>Formats a code for printing, as XXXX-XXXX.</summary>
    public static string Format(string code) => $"{code[..4]}-{code[4..]}";

    /// <summary>Parses a typed code, ignoring case, dashes and white space. I and L are read as 1, O as 0.</summary>
    public static bool TryParse(string? typed, [NotNullWhen(true)] out string? code)
    {
        var characters = typed is { Length: <= MaxInputLength }
            ? TypedCode.Normalize(typed).Where(c => c is not '-' && !char.IsWhiteSpace(c))
            : [];
        code = string.Concat(
            characters.Select(c =>
                char.ToUpperInvariant(c) switch
                {
                    'I' or 'L' => '1',
                    'O' => '0',
                    var other => other,
                }
            )
        );
        return code.Length == Length && code.All(Alphabet.Contains);
    }
}
