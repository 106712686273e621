using Actors.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Mail;

public sealed class MailOAuthTests
{
    private const string Sender = "counter@example.org";

    private readonly FakeTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Token_IsReused_UntilShortlyBeforeItExpires()
    {
        await using var endpoint = await TokenEndpointDouble.StartAsync(Sender);
        var client = CreateOptions(endpoint.TokenUrl).GetOAuthClient()!;
        var tokens = new OAuthTokenCache(OutboundConnections.CreateDirect(), _time);

        Assert.Equal("token-1", await tokens.GetAsync(client, Cancellation));
        _time.Advance(TimeSpan.FromSeconds(TokenEndpointDouble.LifetimeSeconds / 2));
        Assert.Equal("token-1", await tokens.GetAsync(client, Cancellation));
        _time.Advance(TimeSpan.FromSeconds((TokenEndpointDouble.LifetimeSeconds / 2) - 60));
        Assert.Equal("token-2", await tokens.GetAsync(client, Cancellation));
    }

    [Fact]
    public async Task Token_ForAWrongSecret_FailsWithTheProvidersCode_AndWithoutTheSecret()
    {
        await using var endpoint = await TokenEndpointDouble.StartAsync(Sender);
        var client = CreateOptions(endpoint.TokenUrl).GetOAuthClient()! with { Secret = "hush" };

        var failure = await Assert.ThrowsAsync<SignInFailedException>(() =>
            new OAuthTokenCache(OutboundConnections.CreateDirect(), _time).GetAsync(client, Cancellation)
        );

        Assert.Equal(
            "No access token was issued (HTTP 401, invalid_client, AADSTS7000215). "
                + "Mail:OAuthClientSecret is wrong or has expired.",
            failure.Message
        );
    }

    [Theory]
    [InlineData("""{"access_token":"\ud800"}""")]
    [InlineData("""{"\ud800abcdefghijkl":1}""")]
    public async Task Token_ResponseWithALoneSurrogate_FailsAsASignIn(string body)
    {
        await using var endpoint = LoopbackServer.Create();
        endpoint.MapPost("/token", http => http.Response.WriteAsync(body, http.RequestAborted));
        await endpoint.StartAsync(Cancellation);
        var client = CreateOptions($"{endpoint.Urls.Single()}/token").GetOAuthClient()!;

        await Assert.ThrowsAsync<SignInFailedException>(() =>
            new OAuthTokenCache(OutboundConnections.CreateDirect(), _time).GetAsync(client, Cancellation)
        );
    }

    [Fact]
    public async Task Send_AfterTheServerRejectedAToken_SignsInWithANewOne()
    {
        await using var endpoint = await TokenEndpointDouble.StartAsync(Sender);
        string[] methods = ["XOAUTH2"];
        string[] disabled = ["STARTTLS"];
        await using var server = await MailServer.StartAsync(
            settings: new
            {
                user = Sender,
                password = "token-2",
                methods,
                disabled,
            }
        );
        var options = CreateOptions(endpoint.TokenUrl);
        options.Port = server.Port;
        var tokens = new OAuthTokenCache(OutboundConnections.CreateDirect(), _time);

        await Assert.ThrowsAsync<SignInFailedException>(() => SendAsync(options, tokens));
        var result = await SendAsync(options, tokens);

        Assert.Equal(SmtpVerdict.Taken, result.Verdict);
        Assert.Equal(Sender, (string?)(await server.WaitForNextMailAsync())["user"]);
    }

    [Theory]
    [InlineData("https://login.example.org/token", 0)]
    [InlineData("http://login.example.org/token", 1)]
    [InlineData(null, 1)]
    public void Validate_OAuth_NeedsASecureTokenAddress(string? tokenUrl, int problems) =>
        Assert.Equal(problems, CreateOptions(tokenUrl).Validate().Count());

    private static MailOptions CreateOptions(string? tokenAddress) =>
        new()
        {
            Host = "127.0.0.1",
            Security = MailSecurity.None,
            From = Sender,
            User = Sender,
            OAuthTokenUrl = tokenAddress,
            OAuthClientId = TokenEndpointDouble.ClientId,
            OAuthClientSecret = TokenEndpointDouble.ClientSecret,
        };

    private static async Task<SmtpResult> SendAsync(MailOptions options, OAuthTokenCache tokens)
    {
        using var session = new SmtpSession(options, tokens, OutboundConnections.CreateDirect());
        using var message = new MimeKit.MimeMessage { Body = new MimeKit.TextPart { Text = "Hello" } };
        return await session.SendAsync(message, Sender, "ann@example.org", Cancellation);
    }
}
