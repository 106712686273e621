using Actors.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.Meetings.Tests.Rules;

/// <summary>Tests that a hostile response fails like an outage, before it is loaded.</summary>
public sealed class BbbHttpTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public Task Get_TooManyElements_ThrowsIOException() =>
        AssertRejectedAsync(string.Concat(Enumerable.Repeat("<a/>", 600_000)));

    [Fact]
    public Task Get_TooManyAttributes_ThrowsIOException() =>
        AssertRejectedAsync($"<a {string.Concat(Enumerable.Range(0, 150_000).Select(index => $"a{index}='' "))}/>");

    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    [InlineData("zstd")]
    public Task Get_InvalidCompression_ThrowsIOException(string encoding) => AssertRejectedAsync("", encoding);

    private static async Task AssertRejectedAsync(string content, string encoding = "identity")
    {
        await using var server = LoopbackServer.Create();
        server.MapGet("/", http =>
        {
            http.Response.Headers.ContentEncoding = encoding;
            var body = $"<response><returncode>SUCCESS</returncode>{content}</response>";
            return http.Response.WriteAsync(body, http.RequestAborted);
        });
        await server.StartAsync(Cancellation);
        var options = Options.Create(new MeetingOptions());
        using var client = new BbbHttp(OutboundConnections.CreateDirect(), options, new FakeTimeProvider());

        await Assert.ThrowsAsync<IOException>(() => client.GetAsync(new Uri(server.Urls.Single()), Cancellation));
    }
}
