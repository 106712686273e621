using System.Buffers.Text;
using System.Net.Sockets;
using System.Text.RegularExpressions;

namespace Actors.Notifications.Tests.Api;

/// <summary>
/// Tests that a crafted URL cannot obtain another user's token. A reverse proxy may restrict a caller to one user's
/// URL, such as <c>/api/users/ada/tokens</c>. That is safe only if the API and the proxy read the same user from the
/// path.
/// </summary>
[Collection(PushCollection.Name)]
public sealed partial class RequestTargetTests(PushApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/api/users/ada/tokens", "ada")]
    [InlineData("/api/users/a%2Fb/tokens?language=en", "a/b")]
    [InlineData("/api/users/a%252Fb/tokens", "a%2Fb")]
    [InlineData("http://portal/api/users/ada/tokens", "ada")]
    [InlineData("http://users/api/users/a%252Fb/tokens", "a%2Fb")]
    public async Task CreateUserToken_WithAnEscapedOrAbsoluteUrl_IssuesItForTheUserInThePath(string target, string user)
    {
        var response = await SendRawRequestAsync(target);
        Assert.Equal(user, ParseUserIdFromToken(response));
    }

    [Theory]
    [InlineData("/api/users/eve/../ada/tokens")]
    [InlineData("/api/users/eve/%2e%2E/ada/tokens")]
    [InlineData("/api/users/eve/.%2E/ada/tokens")]
    [InlineData("/api/users/./ada/tokens")]
    [InlineData("http://portal/api/users/eve/../ada/tokens")]
    public async Task CreateUserToken_WithDotSegmentsInThePath_IsRejected(string target) =>
        Assert.StartsWith("HTTP/1.1 400 ", await SendRawRequestAsync(target), StringComparison.Ordinal);

    /// <summary>
    /// Sends the request over a raw socket, because <see cref="HttpClient"/> would normalise the URL.
    /// </summary>
    private async Task<string> SendRawRequestAsync(string target)
    {
        using var connection = new TcpClient();
        await connection.ConnectAsync(api.BaseAddress.Host, api.BaseAddress.Port, Cancellation);
        await using var stream = connection.GetStream();
        var host = target.StartsWith("http://", StringComparison.Ordinal)
            ? target.Split('/')[2]
            : api.BaseAddress.Authority;
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(
                $"POST {target} HTTP/1.1\r\nHost: {host}\r\nAuthorization: Bearer {ApiFactory.AdminToken}\r\n"
                    + "Content-Length: 0\r\nConnection: close\r\n\r\n"
            ),
            Cancellation
        );
        using var reader = new StreamReader(stream);
        return await reader.ReadToEndAsync(Cancellation);
    }

    private static string ParseUserIdFromToken(string response)
    {
        var claims = TokenClaimsPattern().Match(response);
        Assert.True(claims.Success, response);
        return Encoding.UTF8.GetString(Base64Url.DecodeFromChars(claims.Groups["claims"].ValueSpan)).Split('\n')[2];
    }

    [GeneratedRegex(@"usr_(?<claims>[A-Za-z0-9_-]+)\.", RegexOptions.ExplicitCapture, 1_000)]
    private static partial Regex TokenClaimsPattern();
}
