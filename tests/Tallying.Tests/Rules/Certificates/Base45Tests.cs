namespace Actors.Tallying.Tests.Rules;

public sealed class Base45Tests
{
    /// <summary>The examples of RFC 9285 §4.3 and §4.4.</summary>
    [Theory]
    [InlineData("AB", "BB8")]
    [InlineData("Hello!!", "%69 VD92EX0")]
    [InlineData("base-45", "UJCLQE7W581")]
    [InlineData("ietf!", "QED8WEX0")]
    [InlineData("", "")]
    public void EncodeAndDecode_Rfc9285Examples_ReturnTheOtherForm(string plain, string encoded)
    {
        Assert.Equal(encoded, Base45.Encode(Encoding.ASCII.GetBytes(plain)));
        Assert.Equal(Encoding.ASCII.GetBytes(plain), Base45.Decode(encoded));
    }

    [Theory]
    [InlineData("GGW")]
    [InlineData("BB8A")]
    [InlineData("bb8")]
    [InlineData("::")]
    public void Decode_InvalidText_ReturnsNull(string text) => Assert.Null(Base45.Decode(text));
}
