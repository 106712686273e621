namespace Actors.Api.Tallying;

/// <summary>A credential, signed with a campaign's pass key, that authorises a phone to scan as a reader.</summary>
/// <param name="Kind">Distinguishes a pass from other payloads signed with the same key.</param>
/// <param name="Reader">The reader's public ID.</param>
/// <param name="Name">The reader's name.</param>
/// <param name="Key">The public key that verifies the phone's scans.</param>
/// <param name="Issued">The issue time, in seconds since the Unix epoch.</param>
/// <param name="Expires">The expiry time, in seconds since the Unix epoch.</param>
/// <param name="Direction">The reader's direction when the pass was issued. Other phones enforce it.</param>
/// <param name="NotBefore">When the reader was created, if known. Other phones count no scan as earlier.</param>
internal sealed record Pass(
    string Kind,
    Guid Phone,
    Guid Reader,
    string Name,
    string Key,
    decimal Issued,
    decimal Expires,
    string? Direction = null,
    decimal? NotBefore = null
)
{
    public const string PassKind = "pass";

    /// <summary>
    /// Verifies and parses a pass. Returns null if the payload is not a pass signed with the key. An expired pass is
    /// returned, because it still authenticates the scans made before it expired.
    /// </summary>
    public static Pass? Read(SignedPayload? signed, ECDsa key)
    {
        if (signed is null || !signed.IsSignedBy(key))
        {
            return null;
        }

        var pass = JsonSerializer.Deserialize<Pass>(signed.Text, JsonSerializerOptions.Web);
        return pass is { Kind: PassKind } ? pass : null;
    }

    /// <summary>
    /// Returns the scans that have a valid signature and predate their pass's expiry, each with its reader's public ID.
    /// </summary>
    public static List<(Guid Reader, ScanReport Scan)> ReadScans(
        IEnumerable<Pass> passes,
        IEnumerable<SignedPayload?> scans
    )
    {
        var byPhone = scans
            .OfType<SignedPayload>()
            .Select(static signed => (Signed: signed, Parsed: ReadScan(signed.Text)))
            .ToLookup(static scan => scan.Parsed?.Phone);
        var verified = new List<(Guid, ScanReport)>();
        foreach (var pass in passes)
        {
            using var key = SignedPayload.ImportKey(pass.Key)!;
            foreach (var candidate in byPhone[pass.Phone])
            {
                var report = candidate.Parsed!.Value.Scan;
                if (Times.ToSeconds(report.ReaderTime) < pass.Expires && candidate.Signed.IsSignedBy(key))
                {
                    verified.Add((pass.Reader, report));
                }
            }
        }

        return verified;
    }

    /// <summary>Parses a signed scan: a sync event plus the properties <c>kind</c> and <c>phone</c>.</summary>
    private static (Guid Phone, ScanReport Scan)? ReadScan(string text)
    {
        try
        {
            var scan = JsonElement.Parse(text, new() { AllowDuplicateProperties = false });
            if (!SyncBody.TryParseScan(scan, out var request, out _))
            {
                return null;
            }

            var signer = scan.Deserialize<Signer>(JsonSerializerOptions.Web);
            return signer is { Kind: "scan" } ? (signer.Phone, request.Scans[0]) : null;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private sealed record Signer(string? Kind, Guid Phone);
}

/// <summary>The readers whose passes are revoked. Phones forward this list, and the newest version wins.</summary>
/// <param name="Readers">The public IDs of the revoked readers.</param>
/// <param name="Issued">The issue time, in seconds since the Unix epoch.</param>
internal sealed record Revocations(string Kind, ImmutableArray<Guid> Readers, decimal Issued);

/// <summary>A JSON payload and its signature.</summary>
/// <param name="Signature">
/// ECDSA P-256 with SHA-256 over the UTF-8 text, as base64 of the concatenated r and s (the Web Crypto format).
/// </param>
internal sealed record SignedPayload(string Text, string Signature)
{
    private const int SignatureBytes = 64;

    public static SignedPayload Create<T>(T value, ECDsa key)
    {
        var text = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
        return new(text, Convert.ToBase64String(key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256)));
    }

    /// <summary>Imports a base64 SubjectPublicKeyInfo. Returns null if it is not a P-256 key.</summary>
    public static ECDsa? ImportKey(string text)
    {
        var key = ECDsa.Create();
        try
        {
            key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(text), out _);
            var curve = key.ExportParameters(includePrivateParameters: false).Curve;
            if (curve.Oid?.Value == ECCurve.NamedCurves.nistP256.Oid.Value)
            {
                return key;
            }
        }
        catch (Exception exception)
            when (exception is FormatException or CryptographicException or PlatformNotSupportedException)
        {
            // A malformed key is rejected in the same way as a key on another curve.
        }

        key.Dispose();
        return null;
    }

    public bool IsSignedBy(ECDsa key)
    {
        Span<byte> signature = stackalloc byte[SignatureBytes];
        return Convert.TryFromBase64String(Signature, signature, out var length)
            && key.VerifyData(Encoding.UTF8.GetBytes(Text), signature[..length], HashAlgorithmName.SHA256);
    }
}
