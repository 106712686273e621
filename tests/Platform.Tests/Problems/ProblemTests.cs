using System.IO.Pipelines;
using Actors.Api.Limits;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Problems;

public sealed class ProblemTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("application/json")]
    [InlineData("text/html, image/gif, image/jpeg, */*; q=0.2")]
    [InlineData("image/png")]
    public async Task Get_UnknownRoute_ReturnsNotFoundForAnyAcceptHeader(string accept)
    {
        using var client = api.CreateClient();
        client.DefaultRequestHeaders.Accept.ParseAdd(accept);
        using var response = await client.GetAsync("/no/such/route".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.NotFound, "not_found");
    }

    [Fact]
    public async Task ErrorPage_ForALinkThatContainsAMessage_DoesNotShowIt()
    {
        using var client = api.CreateClientWithToken();
        client.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        using var response = await client.GetAsync("/api/mails/Call us for a refund/preview".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
        Assert.DoesNotContain(
            "refund",
            await response.Content.ReadAsStringAsync(Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Put_GetOnlyRoute_ReturnsMethodNotAllowed()
    {
        using var client = api.CreateClient();
        using var response = await client.PutAsync("/healthz".ToUri(), null, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.MethodNotAllowed, "method_not_allowed");
    }

    [Theory]
    [InlineData("""{"name":"a","scopes":["admin"],"zz":1}""", "zz", "unknown")]
    [InlineData("""{"name":"a","scopes":7}""", "scopes", "wrong type")]
    [InlineData("""{"name":"a","scopes":["admin",7]}""", "scopes[1]", "wrong type")]
    [InlineData("""{"name":"a","name":"b","scopes":["admin"]}""", "name", "twice")]
    [InlineData("""{"name":"a","scopes":["admin"],"expiresAt":"soon"}""", "expiresAt", "ISO 8601")]
    [InlineData("""{"name":"a"}""", "scopes", "missing")]
    [InlineData("{}", "name", "missing")]
    public async Task Post_WrongMember_NamesItInErrors(string body, string field, string reason)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync(
            "/api/tokens".ToUri(),
            new StringContent(body, null, "application/json"),
            Cancellation
        );

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Contains(reason, (string?)problem["errors"]![field]![0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("limit=many", "limit")]
    [InlineData("limit=0", "limit")]
    [InlineData("limit=1&limit=2", "limit")]
    [InlineData("offset=99999999999", "offset")]
    [InlineData("descending=yes", "descending")]
    [InlineData("page=2", "page")]
    [InlineData("sort=colour", "sort")]
    public async Task Get_WrongParameter_NamesItInErrors(string query, string field)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.GetAsync($"/api/webhooks?{query}".ToUri(), Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{")]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("\0\0\0")]
    public async Task Post_InvalidJsonBody_ReturnsMalformed(string body)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync(
            "/api/tokens".ToUri(),
            new StringContent(body, null, "application/json"),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "malformed");
    }

    [Theory]
    [InlineData("/api/status/confirm-date", null, "date")]
    [InlineData("/api/status/confirm-date", "", "date")]
    [InlineData("/api/status/confirm-date", "{}", "date")]
    [InlineData("/api/tokens", null, "scopes")]
    [InlineData("/api/settings/tests/mail", null, "to")]
    public async Task Post_WithoutARequiredMember_NamesIt(string path, string? body, string member)
    {
        using var client = api.CreateClientWithToken();
        using var content = body is null ? null : new StringContent(body, null, "application/json");
        using var response = await client.PostAsync(path.ToUri(), content, Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        var problem = await response.ReadJsonAsync();
        Assert.Equal($"{member} is missing.", (string?)problem["errors"]![member]?[0]);
        Assert.Contains($"{member} is missing.", (string?)problem["detail"], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("POST", "/api/campaigns/fair/import?preveiw=true", "preveiw")]
    [InlineData("POST", "/api/campaigns/fair/import?preview=false&format=xlsx", "format")]
    [InlineData("POST", "/api/campaigns/fair/check-out?zones=vip", "zones")]
    [InlineData("DELETE", "/api/groups/staff/members?user=ada", "user")]
    public async Task Write_UnknownParameter_IsRefused(string method, string url, string field)
    {
        using var client = api.CreateClientWithToken();
        using var request = new HttpRequestMessage(new HttpMethod(method), url);
        using var response = await client.SendAsync(request, Cancellation);

        var problem = await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "invalid");
        Assert.Equal(field, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    [Fact]
    public async Task Post_UnknownCharset_IsUnsupported()
    {
        using var client = api.CreateClientWithToken();
        using var body = new StringContent("""{"name":"a","scopes":["admin"]}""");
        body.Headers.ContentType = new MediaTypeHeaderValue("application/json", "bogus");
        using var response = await client.PostAsync("/api/tokens".ToUri(), body, Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "unsupported_type");
    }

    public static TheoryData<Exception, int> ExceptionsAndStatusCodes =>
        new()
        {
            { new DependencyUnavailableException("Nothing was written."), 503 },
            { new DatabaseRestoredException("its tables are empty"), 503 },
            { new IOException("No space left on device", hresult: 28), 503 },
            { new IOException("Stale file handle", hresult: 116), 503 },
            { new IOException("Host is down", hresult: 112), 503 },
            { new DirectoryNotFoundException("The upload folder is not mounted."), 503 },
            { new IOException("The file was deleted while it was being read."), 500 },
            { new RowRefusedException("The row is too large.", inner: null), 500 },
            { new TimeoutException(), 503 },
            { new OrleansException("stopping"), 503 },
            { new SiloUnavailableException("gone"), 503 },
            { new BadHttpRequestException("too large", 413), 413 },
            { new InvalidOperationException(), 500 },
        };

    [Theory]
    [MemberData(nameof(ExceptionsAndStatusCodes))]
    public void GetStatusCode_MapsEachExceptionToItsStatusCode(Exception exception, int status) =>
        Assert.Equal(status, Api.Problems.ProblemServices.GetStatusCode(exception));

    [Fact]
    public void GetStatusCode_ForAMissingOrTruncatedFile_Returns500()
    {
        Assert.Equal(500, Api.Problems.ProblemServices.GetStatusCode(new FileNotFoundException()));
        Assert.Equal(500, Api.Problems.ProblemServices.GetStatusCode(new EndOfStreamException()));
    }

    [Fact]
    public async Task GetStatusCode_ForAnInterruptedRequestBody_Returns400()
    {
        var pipe = new Pipe();
        await pipe.Writer.CompleteAsync(new IOException("The client reset the request stream."));
        await using var body = new TimedBodyStream(
            pipe.Reader,
            new DefaultHttpContext(),
            isBuffered: false,
            Cancellation
        );

        var exception = await Assert.ThrowsAnyAsync<IOException>(() =>
            body.ReadExactlyAsync(new byte[1], Cancellation).AsTask()
        );

        Assert.Equal(400, Api.Problems.ProblemServices.GetStatusCode(exception));
    }

    [Fact]
    public async Task Post_NonJsonMediaType_IsUnsupported()
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.PostAsync(
            "/api/tokens".ToUri(),
            new StringContent("a=b", null, "text/plain"),
            Cancellation
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, "unsupported_type");
    }
}
