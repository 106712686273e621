namespace Actors.Tallying.Tests.Rules;

public sealed class ClaimsCodecTests
{
    private static readonly CertificateClaims s_claims = new(
        Guid.Parse("00112233-4455-6677-8899-aabbccddeeff"),
        1_700_000_000,
        1_699_999_000,
        1_800_000_000,
        [new("name", "Zoé")]
    );

    [Fact]
    public void Encode_KnownClaims_ReturnsTheExpectedBytes() =>
        Assert.Equal(
            "A5041A6B49D200051A6553ED18061A6553F100075000112233445566778899AABBCCDDEEFF3A00010000A1646E616D65645A6FC3A9",
            Convert.ToHexString(ClaimsCodec.Encode(s_claims))
        );

    [Fact]
    public void DataLength_OverestimatesTheEncodedSizeByAtMostTwoBytes()
    {
        foreach (var length in (int[])[0, 1, 22, 23, 24, 254, 255, 256, 1_000])
        {
            ImmutableArray<TextPair> data = [new("k", new string('é', length / 2) + new string('v', length % 2))];
            var empty = ClaimsCodec.Encode(s_claims with { Data = [] }).Length;
            Assert.InRange(
                ClaimsCodec.GetEncodedByteCount(data),
                ClaimsCodec.Encode(s_claims with { Data = data }).Length - empty,
                ClaimsCodec.Encode(s_claims with { Data = data }).Length - empty + 2
            );
        }
    }
}
