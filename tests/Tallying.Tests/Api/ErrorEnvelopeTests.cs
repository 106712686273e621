namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests that the routes of the original specification return every error in that specification's JSON envelope,
/// including errors raised by middleware.
/// </summary>
public sealed class ErrorEnvelopeTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("DELETE", "/pointage/", HttpStatusCode.MethodNotAllowed, "method_not_allowed")]
    [InlineData("PUT", "/pointage/configuration", HttpStatusCode.MethodNotAllowed, "method_not_allowed")]
    [InlineData("PATCH", "/qrcode/fair/save-certificate/", HttpStatusCode.MethodNotAllowed, "method_not_allowed")]
    [InlineData("GET", "/qrcode/fair/no-such-thing", HttpStatusCode.NotFound, "not_found")]
    [InlineData("POST", "/qrcode/fair/save-certificate/", HttpStatusCode.Unauthorized, "unauthenticated")]
    public async Task Request_RejectedByMiddleware_ReturnsTheErrorEnvelope(
        string method,
        string path,
        HttpStatusCode status,
        string code
    )
    {
        using var client = api.CreateClient();
        await TallyCampaign.AssertErrorAsync(
            await client.SendAsync(new HttpRequestMessage(new HttpMethod(method), path.ToUri()), Cancellation),
            status,
            code
        );
    }

    [Theory]
    [InlineData("/pointage/?uuid=0f8fad5b-d9cb-469f-a165-70867728950e")]
    [InlineData("/qrcode/fair/save-reader/")]
    public async Task Post_CompressedBody_Returns415InTheErrorEnvelope(string path)
    {
        using var client = api.CreateClientWithToken();
        await TallyCampaign.AssertErrorAsync(
            await client.PostAsync(path.ToUri(), CreateCompressedBody(), Cancellation),
            HttpStatusCode.UnsupportedMediaType,
            "unsupported_type"
        );
    }

    [Fact]
    public async Task Post_CompressedBodyToARouteWithoutTheEnvelope_Returns415AsProblemDetails()
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync("/api/tokens".ToUri(), CreateCompressedBody(), Cancellation);
        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "unsupported_type");
        Assert.Equal(["identity"], response.Headers.GetValues("Accept-Encoding"));
    }

    private static ByteArrayContent CreateCompressedBody() =>
        new([0x1f, 0x8b, 8, 0])
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/json"), ContentEncoding = { "gzip" } },
        };
}
