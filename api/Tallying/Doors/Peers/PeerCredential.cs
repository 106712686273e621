namespace Actors.Api.Tallying.Doors;

/// <summary>
/// A statement, signed by the API, with which a phone proves to other phones that it acts as one of the
/// campaign's readers.
/// </summary>
/// <param name="Kind">Always "pass". It distinguishes a pass from other payloads signed with the same key.</param>
/// <param name="Reader">The reader's public ID.</param>
/// <param name="Name">The reader's name.</param>
/// <param name="Key">The public key that verifies the phone's scans.</param>
/// <param name="Issued">The issue time, in seconds since the Unix epoch.</param>
/// <param name="Expires">The expiry time, in seconds since the Unix epoch.</param>
/// <param name="Direction">Whether the reader may record entries, exits or both. Other phones enforce this.</param>
/// <param name="NotBefore">
/// When the reader was created, if the pass says so. Other phones use it for a scan that claims an earlier time.
/// </param>
/// <param name="Zone">The ID of the reader's default zone.</param>
/// <param name="Supervisor">Whether the reader may override refusals.</param>
/// <param name="Zones">
/// The zones in which other phones accept its scans. A phone can hold a pass without them, which is for its
/// <paramref name="Zone"/> only.
/// </param>
internal sealed record PeerCredential(
    string Kind,
    Guid Phone,
    Guid Reader,
    string Name,
    string Key,
    decimal Issued,
    decimal Expires,
    string Direction,
    decimal? NotBefore,
    string Zone,
    bool Supervisor,
    IReadOnlyList<string>? Zones = null
)
{
    public const string PassKind = "pass";

    /// <summary>
    /// Verifies and parses a peer credential. Returns null if the signature is invalid or the payload is not one. An
    /// expired pass is accepted, because it is still needed to verify the scans made before it expired.
    /// </summary>
    public static PeerCredential? VerifyAndParse(SignedPayload? signed, ECDsa key)
    {
        if (signed is null || !signed.IsSignedBy(key))
        {
            return null;
        }

        var pass = JsonSerializer.Deserialize<PeerCredential>(signed.Text, JsonSerializerOptions.Web);
        return pass is { Kind: PassKind } ? pass : null;
    }

    /// <summary>
    /// Verifies relayed scans and returns the valid ones, each with its phone's pass. A scan is valid if its
    /// signature matches the public key in its phone's pass, and it was made before that pass expired.
    /// </summary>
    public static List<(PeerCredential Pass, ScanReport Scan)> VerifyScans(
        IEnumerable<PeerCredential> passes,
        IEnumerable<SignedPayload?> scans
    )
    {
        var byPhone = scans
            .OfType<SignedPayload>()
            .Select(static signed => (Signed: signed, Parsed: ReadScan(signed.Text)))
            .ToLookup(static scan => scan.Parsed?.Phone);
        var verified = new List<(PeerCredential, ScanReport)>();
        foreach (var pass in passes)
        {
            using var key = SignedPayload.ImportKey(pass.Key)!;
            foreach (var candidate in byPhone[pass.Phone])
            {
                var report = candidate.Parsed!.Value.Scan;
                if (Times.ToUnixSeconds(report.ReaderTime) < pass.Expires && candidate.Signed.IsSignedBy(key))
                {
                    verified.Add((pass, report));
                }
            }
        }

        return verified;
    }

    /// <summary>
    /// Parses the text of a signed scan. It has the same JSON as a scan in a sync request, plus the properties
    /// <c>kind</c> and <c>phone</c>. Its <c>terms</c> are ignored, because the certificate grain computes them.
    /// </summary>
    private static (Guid Phone, ScanReport Scan)? ReadScan(string text)
    {
        try
        {
            var scan = JsonElement.Parse(text, new() { AllowDuplicateProperties = false });
            // Phones exchange certificates, never barcodes.
            if (!SyncRequestParser.TryParseScan(scan, out var request, out _) || request.Barcodes is not null)
            {
                return null;
            }

            var signer = scan.Deserialize<SignedScanHeader>(JsonSerializerOptions.Web);
            return signer is { Kind: "scan" } ? (signer.Phone, request.Scans[0]) : null;
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private sealed record SignedScanHeader(string? Kind, Guid Phone);
}
