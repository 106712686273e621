namespace Actors.Api.Tallying.Doors;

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
