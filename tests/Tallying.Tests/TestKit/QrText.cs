using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography;
using System.Security.Cryptography.Cose;

namespace Actors.TestKit;

/// <summary>
/// Decodes a certificate's QR code without using the product's decoder. The format is base45 (RFC 9285), COSE (RFC
/// 9052) and CWT (RFC 8392).
/// </summary>
public static class QrText
{
    private const string Base45Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    // CWT claim keys (RFC 8392, section 4).
    private const int ExpirationClaim = 4;
    private const int NotBeforeClaim = 5;
    private const int IssuedAtClaim = 6;
    private const int IdClaim = 7;

    /// <summary>Returns the claims, or null if none of the keys verifies the signature.</summary>
    public static CertificateClaims? VerifyAndReadClaims(string text, IEnumerable<SigningKeyInfo> keys)
    {
        var message = CoseMessage.DecodeSign1(DecodeBase45(text[CertificateText.Prefix.Length..]));
        var keyId = Base64Url.EncodeToString(message.ProtectedHeaders[CoseHeaderLabel.KeyIdentifier].GetValueAsBytes());
        foreach (var info in keys.Where(info => info.KeyId == keyId))
        {
            using var key = ECDsa.Create(
                new ECParameters
                {
                    Curve = ECCurve.NamedCurves.nistP256,
                    Q = new ECPoint { X = Base64Url.DecodeFromChars(info.X), Y = Base64Url.DecodeFromChars(info.Y) },
                }
            );
            if (message.VerifyEmbedded(key))
            {
                return ReadClaims(new CborReader(message.Content!.Value, CborConformanceMode.Canonical));
            }
        }

        return null;
    }

    private static byte[] DecodeBase45(string text) =>
        [
            .. text.Chunk(3)
                .SelectMany(part =>
                {
                    var value = part.Select(
                            (character, position) =>
                                Base45Alphabet.IndexOf(character, StringComparison.Ordinal)
                                * (int)Math.Pow(45, position)
                        )
                        .Sum();
                    return part.Length == 3 ? (byte[])[(byte)(value >> 8), (byte)value] : [(byte)value];
                }),
        ];

    private static CertificateClaims ReadClaims(CborReader reader)
    {
        var id = Guid.Empty;
        var issuedAt = 0L;
        long? notBefore = null;
        long? expires = null;
        var data = new List<TextPair>();
        for (var left = reader.ReadStartMap(); left > 0; left--)
        {
            switch (reader.ReadInt32())
            {
                case ExpirationClaim:
                    expires = reader.ReadInt64();
                    break;
                case NotBeforeClaim:
                    notBefore = reader.ReadInt64();
                    break;
                case IssuedAtClaim:
                    issuedAt = reader.ReadInt64();
                    break;
                case IdClaim:
                    id = new Guid(reader.ReadByteString(), bigEndian: true);
                    break;
                default:
                    for (var entries = reader.ReadStartMap(); entries > 0; entries--)
                    {
                        data.Add(new TextPair(reader.ReadTextString(), reader.ReadTextString()));
                    }

                    reader.ReadEndMap();
                    break;
            }
        }

        return new CertificateClaims(id, issuedAt, notBefore, expires, [.. data]);
    }
}
