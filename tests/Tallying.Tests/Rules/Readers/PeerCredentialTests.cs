namespace Actors.Tallying.Tests.Rules;

public sealed class PeerCredentialTests
{
    [Fact]
    public void VerifyAndParse_SingleZonePass_ReadsItsReaderAndZone()
    {
        var json = File.ReadAllText(Repository.PathOf("tests/peers/single-zone-pass.json"));
        var sample = JsonSerializer.Deserialize<IssuedPass>(json, JsonSerializerOptions.Web)!;
        using var key = SignedPayload.ImportKey(sample.PassKey)!;

        var pass = PeerCredential.VerifyAndParse(sample.Pass, key);

        Assert.NotNull(pass);
        Assert.Equal(new Guid("469f6554-f0c9-8ee5-a2a2-98b5491a11a2"), pass.Reader);
        Assert.Equal("vip", pass.Zone);
    }

    private sealed record IssuedPass(SignedPayload Pass, string PassKey);
}
