namespace Actors.Api.Tests.Tallying;

/// <summary>
/// Tests that the routes of the original specification return every error in that specification's JSON envelope,
/// including errors raised by middleware.
/// </summary>
public sealed class SeedErrorTests(SharedApiFactory api)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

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
        await TallyCampaign.ShouldRefuseAsync(
            await client.SendAsync(new HttpRequestMessage(new HttpMethod(method), path.ToUri()), Stop),
            status,
            code
        );
    }

    [Theory]
    [InlineData("/pointage/?uuid=0f8fad5b-d9cb-469f-a165-70867728950e")]
    [InlineData("/qrcode/fair/save-reader/")]
    public async Task Post_CompressedBody_IsUnsupportedInTheEnvelope(string path)
    {
        using var client = api.CreateClientWith();
        await TallyCampaign.ShouldRefuseAsync(
            await client.PostAsync(path.ToUri(), Compressed(), Stop),
            HttpStatusCode.UnsupportedMediaType,
            "unsupported_type"
        );
    }

    [Fact]
    public async Task Post_CompressedBodyElsewhere_IsUnsupportedAsAProblem()
    {
        using var client = api.CreateClientWith();
        using var response = await client.PostAsync("/api/tokens".ToUri(), Compressed(), Stop);
        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "unsupported_type");
        Assert.Equal(["identity"], response.Headers.GetValues("Accept-Encoding"));
    }

    private static ByteArrayContent Compressed() =>
        new([0x1f, 0x8b, 8, 0])
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/json"), ContentEncoding = { "gzip" } },
        };
}
