namespace Actors.Permits.Tests.Grains;

/// <summary>Tests the failures that démarche numérique reports with status 200.</summary>
public sealed class DemarcheResponseTests
{
    [Theory]
    [InlineData("unauthorized", "rejected the API token")]
    [InlineData("not_found", "no procedure with this number")]
    [InlineData("bad_request", "reported an error: Something broke")]
    public void GetPage_GraphQLError_FailsWithTheCause(string code, string reason) =>
        AssertFails(DemarcheDouble.CreateError(code, "Something broke").ToJsonString(), reason);

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"data":{"demarche":{"dossiers":{"nodes":[]}}}}""")]
    public void GetPage_IncompleteResponse_Fails(string body) => AssertFails(body, "incomplete or invalid");

    private static void AssertFails(string body, string reason)
    {
        var response = new DemarcheResponse(JsonElement.Parse(body), sourceTime: null);

        var failure = Assert.Throws<DossierSourceException>(() => response.GetPage(DemarcheList.Dossiers));

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }
}
