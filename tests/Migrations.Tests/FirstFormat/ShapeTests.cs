using Actors.Migrations.FirstFormat;
using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.Tests.FirstFormat;

public sealed class ShapeTests
{
    private static readonly Shape s_pair = Record(("Key", Text), ("Value", Text));

    private static readonly Shape s_state = Record(
        ("Sum", Number),
        ("Limit", Number.OrNull),
        ("At", Time.OrNull),
        ("Pairs", ListOf(s_pair)),
        ("Role", OneOf("User", "Agent"))
    );

    [Theory]
    [InlineData("", """{"Sum":0,"Limit":null,"At":null,"Pairs":[],"Role":"User"}""")]
    [InlineData("00 AB02  04 00  10 02", """{"Sum":-150,"Limit":0,"At":null,"Pairs":[],"Role":"Agent"}""")]
    [InlineData(
        "0E 0B  02 07 020161 0602C3A9  02 00",
        """{"Sum":0,"Limit":null,"At":null,"Pairs":[{"Key":"a","Value":"é"},{"Key":"","Value":""}],"Role":"User"}"""
    )]
    [InlineData(
        "0A 0A 0080B5F7F57F9F08 3C00",
        """{"Sum":0,"Limit":null,"At":"1970-01-01T01:00:00+01:00","Pairs":[],"Role":"User"}"""
    )]
    public void ReadState_TaggedFields_ReturnsThemAndDefaultsForTheRest(string hex, string expected) =>
        Assert.Equal(expected, s_state.ReadState(FromHex(hex)).ToText());

    [Theory]
    [InlineData("00")]
    [InlineData("00 80")]
    [InlineData("0E 05 02")]
    [InlineData("0E FFFFFFFFFFFFFFFFFF01")]
    [InlineData("02 01 61")]
    [InlineData("0A 01 00")]
    [InlineData("0A 08 FFFFFFFFFFFFFF7F")]
    [InlineData("10 04")]
    public void ReadState_DamagedBytes_Throws(string hex) =>
        Assert.Throws<InvalidDataException>(() => s_state.ReadState(FromHex(hex)));

    [Fact]
    public void ReadState_JsonOfOrleans_ResolvesReferencesAndDropsTypes()
    {
        var stored =
            """
            {"$id":"1","$type":"State","Role":1,"Computed":true,
             "Pairs":{"$type":"List","$values":[{"$id":"2","$type":"TextPair","Key":"a"},{"$ref":"2"}]}}
            """u8;

        Assert.Equal(
            """{"Sum":0,"Limit":null,"At":null,"Pairs":[{"Key":"a","Value":""},{"Key":"a","Value":""}],"Role":"Agent"}""",
            s_state.ReadState(stored.ToArray()).ToText()
        );
    }

    private static byte[] FromHex(string hex) => Convert.FromHexString(hex.Replace(" ", "", StringComparison.Ordinal));
}
