namespace Actors.SystemTests.Meetings;

public sealed class KilledApiTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Meeting_AfterTheApiIsKilled_KeepsItsUrlsAndRemembersUsedAndRevokedLinks()
    {
        await using var bbb = await BbbDouble.StartAsync();
        string[] settings =
        [
            $"--Bbb:Servers:visio:Url={bbb.Address}",
            $"--Bbb:Servers:visio:Secret={bbb.Secret}",
            "--Bbb:Timeout=00:00:20",
        ];
        await using var api = await ApiProcess.StartAsync(Cancellation, settings);
        using var admin = api.CreateClient();
        using var visitor = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseCookies = false });
        var request = new { name = "RDV", idempotent_id = "1" };
        var meeting = await PostAsync(admin, "/bbb/visio/meeting/", request);
        var used = await PostAsync(
            admin,
            $"{meeting["url"]}links/",
            new
            {
                id = "m",
                name = "Marie",
                use = "single",
            }
        );
        var revoked = await PostAsync(admin, $"{meeting["url"]}links/", new { id = "n", name = "Nora" });
        using var firstUse = await visitor.PostAsync((string)used["url"]!, content: null, Cancellation);
        Assert.Equal(HttpStatusCode.Redirect, firstUse.StatusCode);
        var before = await PostAsync(admin, "/bbb/visio/meeting/", request with { idempotent_id = "2" });
        using var revocation = await admin.DeleteAsync($"{meeting["url"]}links/n/".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.OK, revocation.StatusCode);

        await api.KillAsync();
        await api.RestartAsync(Cancellation, settings);

        using var secondUse = await visitor.PostAsync((string)used["url"]!, content: null, Cancellation);
        await MeetingApi.AssertErrorAsync(secondUse, HttpStatusCode.Gone, "Used");
        using var revokedUse = await visitor.GetAsync((string)revoked["url"]!, Cancellation);
        await MeetingApi.AssertErrorAsync(revokedUse, HttpStatusCode.Gone, "Revoked");

        var after = await PostAsync(admin, "/bbb/visio/meeting/", request with { idempotent_id = "2" });
        Assert.Equal(before.ToJsonString(), after.ToJsonString());
        using var join = await visitor.GetAsync((string)before["join_user_url"]!, Cancellation);
        Assert.Equal(HttpStatusCode.Redirect, join.StatusCode);
        Assert.Contains(
            "id=\"person\"",
            await visitor.GetStringAsync(join.Headers.Location, Cancellation),
            StringComparison.Ordinal
        );
    }

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        var envelope = await response.ReadJsonAsync();
        Assert.Equal((HttpStatusCode.OK, 0), (response.StatusCode, (int)envelope["err"]!));
        return envelope["data"]!;
    }
}
