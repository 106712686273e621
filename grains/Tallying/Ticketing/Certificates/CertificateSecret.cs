using System.Buffers.Text;

namespace Actors.Tallying.Ticketing;

/// <summary>
/// Derives credentials and IDs from a campaign's secret with HMAC-SHA-256 (RFC 2104). A certificate's UUID cannot serve
/// as a credential, because every reader knows it.
/// </summary>
public sealed class CertificateSecret(ImmutableArray<byte> secret)
{
    private const int AccessKeyBytes = 16;
    private const int LookupKeyBytes = 16;
    private const int BarcodeHashBytes = 16;
    private const int ImportHashBytes = 9;
    private const int ReceiptSignatureBytes = 16;

    private readonly KeyedHasher _hasher = new(secret);
    private byte[]? _lookupKey;

    private byte[] LookupKey => _lookupKey ??= Hash("lookup", Guid.Empty)[..LookupKeyBytes];

    /// <summary>
    /// Returns the 22-character base64url key that a URL must contain to show the certificate's QR code.
    /// </summary>
    public string GetAccessKey(Guid certificate) =>
        Base64Url.EncodeToString(Hash("key", certificate).AsSpan(0, AccessKeyBytes));

    public static bool IsTooShortForAccessKey(string key) => key.Length < Base64Url.GetEncodedLength(AccessKeyBytes);

    public bool VerifyAccessKey(Guid certificate, string key) => SecretText.AreEqual(key, GetAccessKey(certificate));

    /// <summary>Returns the 8-character short code that is printed under the QR code for manual entry.</summary>
    public string GetShortCode(Guid certificate) => ShortCode.FromHash(Hash("code", certificate));

    /// <summary>
    /// Derives the UUID for the replacement of a lost certificate or reader. The same lost UUID always gives the same
    /// result. It cannot be computed without the campaign's secret.
    /// </summary>
    public Guid GetReplacementId(Guid lost) => HashedUuid.Create(Hash("replacement", lost));

    /// <summary>
    /// Derives a certificate UUID from the text that identifies an imported attendee. The UUID does not reveal that
    /// text.
    /// </summary>
    public Guid GetAttendeeId(string person) => HashedUuid.Create(_hasher.Hash($"person:{person}"));

    /// <summary>Derives an ID from a booking's reference or buyer. Readers cannot test guesses against it.</summary>
    public Guid GetBookingId(string key) => GetAttendeeId($"booking:{key}");

    /// <summary>Hashes a value from an import file. Readers cannot test guesses against the result.</summary>
    public string HashImportedValue(string value)
    {
        var hash = _hasher.Hash($"import:{value}");
        return Base64Url.EncodeToString(hash.AsSpan(0, ImportHashBytes));
    }

    /// <summary>Returns <see cref="HashImportedValue"/> of lines, without joining them in memory.</summary>
    public string HashImportedLines(IEnumerable<string> lines)
    {
        var hash = _hasher.Hash(lines.Select((line, index) => index == 0 ? line : $"\n{line}").Prepend("import:"));
        return Base64Url.EncodeToString(hash.AsSpan(0, ImportHashBytes));
    }

    /// <summary>Returns the 22-character hash of a sign-up's link, mailbox or caller.</summary>
    public string HashForSignUp(string value) =>
        Base64Url.EncodeToString(_hasher.Hash($"sign-up:{value}").AsSpan(0, AccessKeyBytes));

    /// <summary>Returns the base64url signature of a statement that an event is in the scan log.</summary>
    public string SignReceipt(string statement)
    {
        var hash = _hasher.Hash($"receipt:{statement}");
        return Base64Url.EncodeToString(hash.AsSpan(0, ReceiptSignatureBytes));
    }

    /// <summary>
    /// Derives the key that signs the peer credentials with which phones authenticate to each other. It is
    /// separate from the keys that sign certificates, and does not change when those are rotated.
    /// </summary>
    public ECDsa CreatePeerCredentialSigningKey()
    {
        var scalar = Hash("pass", Guid.Empty);
        // Clear the top bit to keep the scalar below the order of the curve.
        scalar[0] &= 0x7F;
        return ECDsa.Create(new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = scalar });
    }

    /// <summary>
    /// Returns the 16-byte key of <see cref="HashBarcode"/>. Readers receive it, so that they can hash what they scan.
    /// They can therefore test guesses against its hashes, so never use it for a personal value.
    /// </summary>
    public byte[] GetLookupKey() => [.. LookupKey];

    /// <summary>Hashes the canonical form of a barcode.</summary>
    public BarcodeHash HashBarcode(string barcode)
    {
        var hash = HMACSHA256.HashData(LookupKey, Encoding.UTF8.GetBytes($"barcode:{Barcodes.Normalize(barcode)}"));
        return new(Base64Url.EncodeToString(hash.AsSpan(0, BarcodeHashBytes)), Barcodes.IsGuessable(barcode));
    }

    private byte[] Hash(string purpose, Guid certificate) => _hasher.Hash($"{purpose}:{certificate:D}");
}
