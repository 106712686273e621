namespace Actors.Platform.Tests.Mail;

public sealed class MailPreviewTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "text/html", "<p>Votre autorisation provisoire de travail nº 567890")]
    [InlineData(".txt", "text/plain", "Subject: Erreur sur votre APT Work In France nº 567890")]
    public async Task Preview_FillsTheTemplateWithExampleData(string suffix, string type, string expected)
    {
        using var client = api.CreateClientWithToken(await CreateTokenAsync("permits.read"));
        using var response = await client.GetAsync($"/api/mails/alert-103/preview{suffix}".ToUri(), Cancellation);

        Assert.Equal((HttpStatusCode.OK, type), (response.StatusCode, response.Content.Headers.ContentType?.MediaType));
        Assert.Contains(expected, await response.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        Assert.Contains(
            "sandbox",
            Assert.Single(response.Headers.GetValues("Content-Security-Policy")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("", "Subject: Erreur sur votre")]
    [InlineData("?language=en", "Subject: Error in your")]
    public async Task Preview_FollowsTheQuery_ButNotTheBrowsersLanguage(string query, string expected)
    {
        using var client = api.CreateClientWithToken();
        client.DefaultRequestHeaders.AcceptLanguage.ParseAdd("de");

        var mail = await client.GetStringAsync($"/api/mails/alert-103/preview.txt{query}".ToUri(), Cancellation);

        Assert.StartsWith(expected, mail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("alert-104/preview", HttpStatusCode.NotFound, "alert-103")]
    [InlineData("..%2Falert-103/preview", HttpStatusCode.NotFound, "alert-103")]
    [InlineData("alert-104/preview.txt", HttpStatusCode.NotFound, "alert-103")]
    public async Task Get_UnknownTemplate_ListsTheValidValues(string path, HttpStatusCode status, string expected)
    {
        using var client = api.CreateClientWithToken();
        using var response = await client.GetAsync($"/api/mails/{path}".ToUri(), Cancellation);

        Assert.Equal(status, response.StatusCode);
        Assert.Contains(expected, await response.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_TokenWithoutTheScope_IsForbidden()
    {
        using var client = api.CreateClientWithToken(await CreateTokenAsync("tally.read"));
        using var response = await client.GetAsync("/api/mails/alert-103/preview".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    private async Task<string> CreateTokenAsync(string scope)
    {
        using var admin = api.CreateClientWithToken();
        using var response = await admin.PostAsJsonAsync(
            "/api/tokens".ToUri(),
            new { name = scope, scopes = new[] { scope } },
            Cancellation
        );
        return (string)(await response.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["token"]!;
    }
}
