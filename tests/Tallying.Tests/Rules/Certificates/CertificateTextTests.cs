namespace Actors.Tallying.Tests.Rules;

public sealed class CertificateTextTests : IDisposable
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.FromUnixTimeSeconds(1_700_000_000);
    private static readonly CertificateClaims s_claims = new(
        Guid.Parse("6f9619ff-8b86-d011-b42d-00c04fc964ff"),
        1_699_999_000,
        1_600_000_000,
        1_800_000_000,
        [new TextPair("name", "Zoé")]
    );

    private readonly System.Security.Cryptography.ECDsa _key = SigningKeys.Create();
    private readonly System.Security.Cryptography.ECDsa _otherKey = SigningKeys.Create();

    public void Dispose()
    {
        _key.Dispose();
        _otherKey.Dispose();
    }

    [Fact]
    public void Sign_Claims_VerifyOnlyWithTheMatchingKey()
    {
        var text = CertificateText.Sign(ClaimsCodec.Encode(s_claims), CertificateText.CreateSigner(_key));
        var read = QrText.VerifyAndReadClaims(
            text,
            [SigningKeys.GetPublicKeyInfo(_otherKey, s_now), SigningKeys.GetPublicKeyInfo(_key, s_now)]
        )!;

        Assert.Equal(s_claims.Data, read.Data);
        Assert.Equal(s_claims with { Data = [] }, read with { Data = [] });
        Assert.Null(QrText.VerifyAndReadClaims(text, [SigningKeys.GetPublicKeyInfo(_otherKey, s_now)]));
        Assert.Null(
            QrText.VerifyAndReadClaims(
                text,
                [
                    SigningKeys.GetPublicKeyInfo(_otherKey, s_now) with
                    {
                        KeyId = SigningKeys.GetPublicKeyInfo(_key, s_now).KeyId,
                    },
                ]
            )
        );
    }

    [Fact]
    public void Sign_LargestData_FitsAQrCode()
    {
        var claims = s_claims with { Data = [new("k", new string('v', CertificateLimits.MaxDataBytes - 7))] };
        Assert.Equal(CertificateLimits.MaxDataBytes, ClaimsCodec.GetEncodedByteCount(claims.Data));
        // The largest QR code holds 3,391 characters in alphanumeric mode with error correction level M.
        Assert.InRange(
            CertificateText.Sign(ClaimsCodec.Encode(claims), CertificateText.CreateSigner(_key)).Length,
            2_000,
            3_391
        );
    }
}
