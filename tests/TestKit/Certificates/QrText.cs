using System.Buffers.Text;
using System.Formats.Cbor;
using System.Security.Cryptography;
using System.Security.Cryptography.Cose;
using Actors.Tallying;

namespace Actors.TestKit;

/// <summary>Reads a certificate's QR code by the standards that it follows: base45 (RFC 9285), COSE (RFC 9052) and CWT (RFC 8392).</summary>
public static class QrText
{
    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:";

    /// <summary>What it says, or null when none of the keys has signed it.</summary>
    public static CertificateClaims? Read(string text, IEnumerable<SigningKeyInfo> keys)
    {
        var message = CoseMessage.DecodeSign1(Decode(text[CertificateText.Prefix.Length..]));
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
                return Claims(new CborReader(message.Content!.Value, CborConformanceMode.Canonical));
            }
        }

        return null;
    }

    private static byte[] Decode(string text) =>
        [
            .. text.Chunk(3)
                .SelectMany(part =>
                {
                    var value = part.Select(
                            (character, place) =>
                                Alphabet.IndexOf(character, StringComparison.Ordinal) * (int)Math.Pow(45, place)
                        )
                        .Sum();
                    return part.Length == 3 ? (byte[])[(byte)(value >> 8), (byte)value] : [(byte)value];
                }),
        ];

    private static CertificateClaims Claims(CborReader reader)
    {
        var (id, issuedAt, notBefore, expires, data) = (Guid.Empty, 0L, (long?)null, (long?)null, new List<TextPair>());
        for (var left = reader.ReadStartMap(); left > 0; left--)
        {
            switch (reader.ReadInt32())
            {
                case 4:
                    expires = reader.ReadInt64();
                    break;
                case 5:
                    notBefore = reader.ReadInt64();
                    break;
                case 6:
                    issuedAt = reader.ReadInt64();
                    break;
                case 7:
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
