namespace Actors.Platform.Tests.OpenApi;

public sealed class ApiContractTests
{
    private const string Json = "application/json";

    [Theory]
    [InlineData(409, Json, "{}", "status is not declared")]
    [InlineData(200, "text/csv", "a,b", "text/csv is not declared")]
    [InlineData(200, Json, """{"items":[]}""", "total")]
    [InlineData(200, Json, """{"items":[],"total":null}""", "At '/total'")]
    [InlineData(200, Json, """{"items":[{"colour":"red"}],"total":1}""", "At '/items/0/colour'")]
    [InlineData(200, Json, """{"items":[{"deskId":"7"}],"total":1}""", "At '/items/0/deskId'")]
    [InlineData(400, "application/problem+json", """{"code":"invalid"}""", "errors")]
    public async Task FindViolation_UndeclaredResponse_DescribesIt(
        int status,
        string type,
        string body,
        string expected
    )
    {
        using var response = new HttpResponseMessage((HttpStatusCode)status)
        {
            Content = new StringContent(body, null, type),
        };

        Assert.Contains(expected, await FindViolationAsync(HttpMethod.Get, response), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/api/desk-lamps/7", true)]
    [InlineData("/api/lamps/7", false)]
    [InlineData(null, false)]
    public async Task FindViolation_Creation_NeedsALocationThatIsServed(string? location, bool isValid)
    {
        using var response = new HttpResponseMessage(HttpStatusCode.Created)
        {
            Headers = { Location = location?.ToUri() },
        };

        Assert.Equal(isValid, await FindViolationAsync(HttpMethod.Post, response) is null);
    }

    private static async Task<string?> FindViolationAsync(HttpMethod method, HttpResponseMessage response)
    {
        var contract = new ApiContract(SampleDocument.Parse(), SampleDocument.Parse("""{"paths":{}}"""));
        using var request = new HttpRequestMessage(method, "http://localhost/api/desk-lamps/?limit=1");
        return await contract.FindViolationAsync(request, response, TestContext.Current.CancellationToken);
    }
}
