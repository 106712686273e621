using System.Buffers.Text;

namespace Actors.Tallying.Tests.Rules;

public sealed class BarcodesTests
{
    private static readonly CertificateSecret s_secret = new([.. Enumerable.Range(0, 32).Select(i => (byte)i)]);

    /// <summary>The expected values were computed independently with Python's HMAC-SHA-256 and base64.</summary>
    [Fact]
    public void Hashes_ForAKnownSecret_MatchTheReferenceValues()
    {
        Assert.Equal("S5UWDruB3Y3LqyAikojcgQ", Base64Url.EncodeToString(s_secret.GetLookupKey()));
        Assert.Equal(new BarcodeHash("fD2z0gNgbVDFa7_IK3NarA", IsGuessable: true), s_secret.HashBarcode(" Ab-12\n"));
    }

    [Theory]
    [InlineData(" aB-c/1\r\n", "aB-c/1")]
    [InlineData("0036000291452", "036000291452")]
    [InlineData("036000291452", "036000291452")]
    [InlineData("4006381333931", "4006381333931")]
    [InlineData("003600029145X", "003600029145X")]
    public void Normalize_AnyBarcode_KeepsCaseAndPunctuation(string barcode, string expected) =>
        Assert.Equal(expected, Barcodes.Normalize(barcode));

    [Theory]
    [InlineData(3, false)]
    [InlineData(4, true)]
    [InlineData(2_000, true)]
    [InlineData(2_001, false)]
    public void IsValid_ByLength_IgnoresSurroundingSpace(int length, bool expected) =>
        Assert.Equal(expected, Barcodes.IsValid($" {new string('a', length)} "));

    [Theory]
    [InlineData("AC1:1234", true)]
    [InlineData(" ac1:1234", true)]
    [InlineData("AL1:1234", true)]
    [InlineData("AC1-1234", false)]
    public void HasReservedPrefix_AnyBarcode_DetectsTheScannersOwnCodes(string barcode, bool expected) =>
        Assert.Equal(expected, Barcodes.HasReservedPrefix(barcode));

    [Theory]
    [InlineData("4006381333931", true)]
    [InlineData("123456789012345678901234", true)]
    [InlineData("1234567890123456789012345", false)]
    [InlineData("1234-5678-9012-3456", true)]
    [InlineData("A1B2C3D4E5F6G7H", true)]
    [InlineData("A1B2C3D4E5F6G7H8", false)]
    [InlineData("zzndgffgyw4tdgcacx6bb3bgemq69cxj", false)]
    public void IsGuessable_ByLengthAndAlphabet_IsTrueBelow80Bits(string barcode, bool expected) =>
        Assert.Equal(expected, Barcodes.IsGuessable(barcode));
}
