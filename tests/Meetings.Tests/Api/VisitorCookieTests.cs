using Actors.Api.Meetings;
using Microsoft.AspNetCore.Http;

namespace Actors.Meetings.Tests.Api;

public sealed class VisitorCookieTests
{
    [Theory]
    [InlineData("https", "__Host-actors-visitor=")]
    [InlineData("http", "actors-visitor=")]
    public void Cookie_OverHttps_CannotBeSetByASiblingDomain(string scheme, string name)
    {
        var http = new DefaultHttpContext { Request = { Scheme = scheme } };

        var visitor = VisitorCookie.GetHash(http, "a");

        var cookie = http.Response.Headers.SetCookie.ToString();
        Assert.StartsWith(name, cookie, StringComparison.Ordinal);
        Assert.Contains("path=/;", cookie, StringComparison.Ordinal);
        Assert.DoesNotContain("domain", cookie, StringComparison.OrdinalIgnoreCase);
        Assert.Equal(scheme == "https", cookie.Contains("secure", StringComparison.Ordinal));

        // The cookie yields the same visitor ID for the same link, and a different ID for another link.
        Assert.Equal(visitor, VisitorCookie.GetHash(CreateRequestWithCookie(), "a"));
        Assert.NotEqual(visitor, VisitorCookie.GetHash(CreateRequestWithCookie(), "b"));

        DefaultHttpContext CreateRequestWithCookie() =>
            new() { Request = { Scheme = scheme, Headers = { Cookie = cookie.Split(';')[0] } } };
    }
}
