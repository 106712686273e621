namespace Actors.Notifications.Tests.Rules;

public sealed class VapidTests
{
    /// <summary>The example Authorization header from RFC 8292, section 2.4.</summary>
    private const string ExampleHeader =
        "vapid t=eyJ0eXAiOiJKV1QiLCJhbGciOiJFUzI1NiJ9.eyJhdWQiOiJodHRwczovL3B1c2guZXhhbXBsZS5uZXQiLCJleHAiOjE0NTM1MjM3NjgsInN1YiI6Im1haWx0bzpwdXNoQGV4YW1wbGUuY29tIn0.i3CYb7t4xfxCDquptFOepC9GAu_HLGkMlMuCGSK2rpiUfnK9ojFwDXb1JrErtmysazNjjvW2L9OkSSHzvoD1oA, k=BA1Hxzyi1RUM1b5wjxsn7nGxAszw2u61m164i3MrAIxHF6YK5h4SDYic-dRuU_RCPCfA5aq9ojSwk5Y2EmClBPs";

    private const string Origin = "https://push.example.net";
    private static readonly DateTimeOffset s_exampleExpiry = DateTimeOffset.FromUnixTimeSeconds(1_453_523_768);
    private readonly FakeTimeProvider _time = new(s_exampleExpiry.AddHours(-12));

    [Fact]
    public void AuthorizationHeader_FromRfc8292_IsValid()
    {
        var proof = VapidHeader.ParseAndValidate(ExampleHeader, Origin, _time.GetUtcNow());

        Assert.Null(proof.Problem);
        Assert.Equal(
            (Origin, s_exampleExpiry, "mailto:push@example.com"),
            (proof.Audience, proof.Expires, proof.Subject)
        );
        Assert.Equal(
            "the signature is wrong",
            VapidHeader
                .ParseAndValidate(
                    ExampleHeader.Replace(".i3CY", ".i3CZ", StringComparison.Ordinal),
                    Origin,
                    _time.GetUtcNow()
                )
                .Problem
        );
        Assert.Equal("it has ended", VapidHeader.ParseAndValidate(ExampleHeader, Origin, s_exampleExpiry).Problem);
        Assert.Equal(
            "it lasts longer than 24 hours",
            VapidHeader.ParseAndValidate(ExampleHeader, Origin, s_exampleExpiry.AddHours(-25)).Problem
        );
        Assert.StartsWith(
            "it is for",
            VapidHeader.ParseAndValidate(ExampleHeader, "https://push.example.org", _time.GetUtcNow()).Problem,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Cache_KeepsATokenUntilShortlyBeforeItExpires()
    {
        var cache = new VapidTokenCache(_time);
        cache.Put(Origin, _time.GetUtcNow().AddHours(12), "first");

        _time.Advance(TimeSpan.FromMinutes((10 * 60) + 59));
        Assert.Equal("first", cache.Get(Origin));
        Assert.Null(cache.Get("https://other.example"));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null(cache.Get(Origin));
    }

    [Fact]
    public void Cache_OverCapacity_DropsOnlyTokensThatAreAnHourOld()
    {
        var cache = new VapidTokenCache(_time);
        cache.Put(Origin, _time.GetUtcNow().AddHours(12), "old");
        _time.Advance(TimeSpan.FromHours(1));
        for (var i = 0; i < 1_010; i++)
        {
            cache.Put($"https://push{i}.example", _time.GetUtcNow().AddHours(12), $"{i}");
        }

        Assert.Null(cache.Get(Origin));
        Assert.Equal("0", cache.Get("https://push0.example"));
    }

    [Theory]
    [InlineData("https://push.example.net/p/JzLQ3raZJfFBR0aqvOMsLrt54w4rJUsV?x#y", "https://push.example.net")]
    [InlineData("https://PUSH.example.net:443/", "https://push.example.net")]
    [InlineData("https://push.example.net:8443/a", "https://push.example.net:8443")]
    [InlineData("https://user@push.example.net/a", "https://push.example.net")]
    [InlineData("https://bücher.example/a", "https://xn--bcher-kva.example")]
    [InlineData("http://127.0.0.1:5000/a", "http://127.0.0.1:5000")]
    [InlineData("https://[2606:4700::1111]/a", "https://[2606:4700::1111]")]
    public void Origin_OfAnEndpoint_IsNormalized(string endpoint, string origin) =>
        Assert.Equal(origin, PushSender.GetOrigin(new Uri(endpoint)));

    [Theory]
    [InlineData("mailto:it@example.org", true)]
    [InlineData("https://www.example.org/contact", true)]
    [InlineData(null, false)]
    [InlineData("mailto:", false)]
    [InlineData("mailto:example.org", false)]
    [InlineData("mailto:it@localhost", false)]
    [InlineData("https://localhost", false)]
    [InlineData("https://portal", false)]
    [InlineData("https://10.0.0.1", false)]
    [InlineData("https://portal.local/", false)]
    [InlineData(VapidSubject.Placeholder, false)]
    public void VapidSubject_NeedsAPublicDomain_AsAppleRequires(string? subject, bool expected) =>
        Assert.Equal(expected, VapidSubject.HasPublicDomain(subject));
}
