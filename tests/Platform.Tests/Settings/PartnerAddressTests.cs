using Actors.Api.Auth;

namespace Actors.Platform.Tests.Settings;

public sealed class PartnerAddressTests
{
    [Theory]
    [InlineData("https://login.example.org/realms/Staff/")]
    [InlineData("https://login.example.org/realms/Staff/.well-known/openid-configuration")]
    public void OidcAuthority_UsualSpelling_MeansTheIssuer(string text) =>
        Assert.Equal(
            "https://login.example.org/realms/Staff",
            new OidcOptions { Authority = new(text) }.GetIssuerUrl()
        );

    [Theory]
    [InlineData("https://collector.example/otlp/")]
    [InlineData("https://collector.example/otlp/v1/traces")]
    [InlineData("https://collector.example/otlp/v1/metrics/")]
    public void OtlpEndpoint_UsualSpelling_MeansTheCollector(string text) =>
        Assert.Equal("https://collector.example/otlp", new OtlpOptions { Endpoint = new(text) }.GetHttpBaseUrl());
}
