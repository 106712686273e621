namespace Actors.Api.Tallying;

/// <summary>Says that a phone scans for a reader of the campaign whose key signed it.</summary>
/// <param name="Kind">Tells it from other texts that the same key signs.</param>
/// <param name="Reader">The reader's public id.</param>
/// <param name="Name">The reader's name.</param>
/// <param name="Key">The phone's public key, with which it signs its scans.</param>
/// <param name="Issued">Seconds since the Unix epoch, as <paramref name="Expires"/>.</param>
/// <param name="Direction">The reader's direction when the pass was issued; other phones enforce it.</param>
/// <param name="NotBefore">When the reader was created, if known; other phones count no scan earlier.</param>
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
    public const string OwnKind = "pass";

    /// <summary>Null when this key did not sign it as a pass. One that has run out still vouches for the scans of its time.</summary>
    public static Pass? Read(Signed? signed, ECDsa key) =>
        signed is not null
        && signed.IsBy(key)
        && JsonSerializer.Deserialize<Pass>(signed.Text, JsonSerializerOptions.Web) is { Kind: OwnKind } pass
            ? pass
            : null;

    /// <summary>Those that a phone signed while its pass held, each with the public id of its reader.</summary>
    public static List<(Guid Reader, ScanReport Scan)> ReadScans(IEnumerable<Pass> passes, IEnumerable<Signed?> scans)
    {
        var byPhone = scans
            .OfType<Signed>()
            .Select(static signed => (Signed: signed, Said: ReadScan(signed.Text)))
            .ToLookup(static scan => scan.Said?.Phone);
        var genuine = new List<(Guid, ScanReport)>();
        foreach (var pass in passes)
        {
            using var key = Signed.ImportKey(pass.Key)!;
            genuine.AddRange(
                byPhone[pass.Phone]
                    .Where(scan =>
                        Times.ToSeconds(scan.Said!.Value.Scan.ReaderTime) < pass.Expires && scan.Signed.IsBy(key)
                    )
                    .Select(scan => (pass.Reader, scan.Said!.Value.Scan))
            );
        }

        return genuine;
    }

    /// <summary>An event as in a synchronisation, with the members <c>kind</c> and <c>phone</c>.</summary>
    private static (Guid Phone, ScanReport Scan)? ReadScan(string text)
    {
        try
        {
            var scan = JsonElement.Parse(text, new() { AllowDuplicateProperties = false });
            return
                SyncBody.TryParseScan(scan, out var request, out _)
                && scan.Deserialize<Signer>(JsonSerializerOptions.Web) is { Kind: "scan" } signer
                ? (signer.Phone, request.Scans[0])
                : null;
        }
        catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private sealed record Signer(string? Kind, Guid Phone);
}

/// <summary>Readers whose passes are refused. Phones pass it on; a later one replaces an earlier one.</summary>
/// <param name="Readers">Their public ids.</param>
/// <param name="Issued">Seconds since the Unix epoch.</param>
internal sealed record Revocations(string Kind, ImmutableArray<Guid> Readers, decimal Issued);

/// <summary>A JSON text and its signature: ECDSA with P-256 and SHA-256 over its UTF-8, r and s in base64, as Web Crypto has it.</summary>
internal sealed record Signed(string Text, string Signature)
{
    private const int SignatureBytes = 64;

    public static Signed Of<T>(T value, ECDsa key)
    {
        var text = JsonSerializer.Serialize(value, JsonSerializerOptions.Web);
        return new(text, Convert.ToBase64String(key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256)));
    }

    /// <summary>A SubjectPublicKeyInfo in base64; null when it is no P-256 key.</summary>
    public static ECDsa? ImportKey(string text)
    {
        var key = ECDsa.Create();
        try
        {
            key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(text), out _);
            if (
                key.ExportParameters(includePrivateParameters: false).Curve.Oid?.Value
                == ECCurve.NamedCurves.nistP256.Oid.Value
            )
            {
                return key;
            }
        }
        catch (Exception wrong)
            when (wrong is FormatException or CryptographicException or PlatformNotSupportedException)
        {
            // as a key of another curve
        }

        key.Dispose();
        return null;
    }

    public bool IsBy(ECDsa key)
    {
        Span<byte> signature = stackalloc byte[SignatureBytes];
        return Convert.TryFromBase64String(Signature, signature, out var length)
            && key.VerifyData(Encoding.UTF8.GetBytes(Text), signature[..length], HashAlgorithmName.SHA256);
    }
}
