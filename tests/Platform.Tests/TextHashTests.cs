namespace Actors.Platform.Tests;

public sealed class TextHashTests
{
    [Fact]
    public void ToHex_MatchesStoredValues()
    {
        Assert.Equal("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad", TextHash.ToHex("abc"));
        Assert.Equal("d92562a3", TextHash.ToHex("Zoé", bytes: 4));
    }
}
