namespace Actors.Tallying.Tests.Rules;

public sealed class ShortCodeTests
{
    private static readonly CertificateSecret s_secret = new([.. Enumerable.Range(0, 32).Select(i => (byte)i)]);
    private static readonly Guid s_certificate = Guid.Parse("6f9619ff-8b86-d011-b42d-00c04fc964ff");

    /// <summary>
    /// The expected values were computed independently with Python's HMAC-SHA-256, base32 and base64.
    /// </summary>
    [Theory]
    [InlineData("6f9619ff-8b86-d011-b42d-00c04fc964ff", "C6TJ02TT", "CM_aCZbLPVzAHkWnVGeVdA")]
    [InlineData("00000000-0000-0000-0000-000000000000", "6SV62F5Q", "lxAwZg_ts2AAZgHuua8JIg")]
    public void ShortCodeAndAccessKey_ForAKnownUuidAndSecret_MatchTheReferenceValues(
        string uuid,
        string code,
        string key
    )
    {
        var certificate = Guid.Parse(uuid);
        Assert.Equal((code, key), (s_secret.GetShortCode(certificate), s_secret.GetAccessKey(certificate)));
        Assert.True(s_secret.VerifyAccessKey(certificate, key));
        Assert.False(s_secret.VerifyAccessKey(certificate, key[..^1]));
    }

    [Fact]
    public void TryParse_FormattedCode_RoundTrips()
    {
        var code = s_secret.GetShortCode(s_certificate);
        Assert.True(ShortCode.TryParse(ShortCode.Format(code), out var read));
        Assert.Equal(code, read);
    }

    [Theory]
    [InlineData("  o1Il-0abC ", "01110ABC")]
    [InlineData("ZZZZZZZZ", "ZZZZZZZZ")]
    [InlineData("Z-Z Z-Z\tZZ ZZ", "ZZZZZZZZ")]
    public void TryParse_LookalikesAndSeparators_AreNormalized(string typed, string code)
    {
        Assert.True(ShortCode.TryParse(typed, out var read));
        Assert.Equal(code, read);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("ABCDEFG")]
    [InlineData("ABCDEFGHJ")]
    [InlineData("ABCDEFGU")]
    [InlineData("ABCDEFGé")]
    [InlineData("ABCDEFG\0")]
    public void TryParse_InvalidText_ReturnsFalse(string? typed) => Assert.False(ShortCode.TryParse(typed, out _));

    [Fact]
    public void TryParse_HugeText_ReturnsFalse() => Assert.False(ShortCode.TryParse(new string('-', 1_000_000), out _));
}
