using Actors.Api.Branding;
using Actors.Organisations;

namespace Actors.Platform.Tests.Operations;

public sealed class OrganisationTests(ApiFactory api) : IClassFixture<ApiFactory>
{
    private static readonly Uri s_profile = "/api/organisation/profile".ToUri();
    private static readonly Uri s_logo = "/api/organisation/logo".ToUri();
    private static readonly Uri s_mailServer = "/api/organisation/mail-server".ToUri();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SaveProfile_Valid_BrandsTheThemeTheManifestAndTheDocumentation()
    {
        using var admin = api.CreateClientWithToken();
        using var visitor = api.CreateClient();
        var profile = new { name = " Montclair ", colour = "#AA0000" };

        using var saved = await admin.PutAsJsonAsync(s_profile, profile, Cancellation);

        saved.EnsureSuccessStatusCode();
        var deep = Palette.FromBrand("#aa0000").Deep;
        var theme = await visitor.GetStringAsync("/brand/theme.css".ToUri(), Cancellation);
        Assert.Contains($"--deep: {deep};", theme, StringComparison.Ordinal);
        var manifest = await GetJsonAsync(visitor, "/print.en.webmanifest");
        Assert.Equal("Print · Montclair", (string?)manifest["name"]);
        Assert.Equal(deep, (string?)manifest["theme_color"]);
        Assert.Equal("Montclair", (string?)(await GetJsonAsync(visitor, "/brand/organisation.json"))["name"]);
        Assert.Equal("Montclair", (string?)(await GetJsonAsync(visitor, "/openapi/v1.json"))["info"]!["title"]);
    }

    [Theory]
    [InlineData("de", "de")]
    [InlineData("en", "en")]
    [InlineData(null, "fr")]
    public async Task SaveProfile_Language_AppliesToPagesWithoutARestart(string? language, string expected)
    {
        using var admin = api.CreateClientWithToken();
        using var visitor = api.CreateClient();
        visitor.DefaultRequestHeaders.AcceptLanguage.Clear();

        using var saved = await admin.PutAsJsonAsync(s_profile, new { language }, Cancellation);

        saved.EnsureSuccessStatusCode();
        using var page = await visitor.GetAsync("/privacy".ToUri(), Cancellation);
        var html = await page.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains($"<html lang=\"{expected}\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SaveProfile_OfferedLanguages_LimitPublicPagesUntilTheyAreRemoved()
    {
        using var admin = api.CreateClientWithToken();
        using var visitor = api.CreateClient();

        await SaveAsync("de");
        await SaveAsync(offeredLanguages: null);

        await AssertContainsAsync("/privacy?language=de", "<html lang=\"de\"");
        await AssertContainsAsync("/privacy?language=es", "<html lang=\"fr\"");
        await AssertContainsAsync("/", "data-languages=\"de fr\" data-fallback-language=\"fr\"");
        await SaveAsync("");
        await AssertContainsAsync("/privacy?language=es", "<html lang=\"es\"");

        async Task SaveAsync(string? offeredLanguages)
        {
            using var saved = await admin.PutAsJsonAsync(s_profile, new { offeredLanguages }, Cancellation);
            saved.EnsureSuccessStatusCode();
        }

        async Task AssertContainsAsync(string path, string expected)
        {
            using var page = await visitor.GetAsync(path.ToUri(), Cancellation);
            Assert.Contains(expected, await page.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("name", "Two\nlines")]
    [InlineData("colour", "red;}")]
    [InlineData("legalNoticeUrl", "javascript:alert(1)")]
    [InlineData("privacyUrl", "/privacy")]
    [InlineData("contactEmail", "Ada <ada@example.org>")]
    [InlineData("phone", "ask at the desk")]
    [InlineData("language", "tlh")]
    [InlineData("offeredLanguages", "de tlh")]
    public async Task SaveProfile_InvalidField_NamesIt(string name, string value)
    {
        using var admin = api.CreateClientWithToken();

        using var response = await admin.PutAsJsonAsync(s_profile, new JsonObject { [name] = value }, Cancellation);

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.NotNull((await response.ReadJsonAsync())["errors"]![name]);
    }

    [Theory]
    [InlineData("Mont\u202eclair", "Montclair")]
    [InlineData("\ufeff Montclair\u200b", "Montclair")]
    [InlineData("\u200b", null)]
    [InlineData("a\u200cb", "a\u200cb")]
    public void Normalize_InvisibleMarks_KeepsOnlyJoiners(string entered, string? expected) =>
        Assert.Equal(expected, new OrganisationDetails(Name: entered).Normalize().Name);

    [Fact]
    public async Task Logo_SavedAndRemoved_IsServedWithAMatchingETag()
    {
        using var admin = api.CreateClientWithToken();
        using var before = await admin.GetAsync("/brand/logo.png".ToUri(), Cancellation);
        using var file = new ByteArrayContent(api.Services.GetRequiredService<BrandImages>().GetIcon(64));

        using var saved = await admin.PutAsync(s_logo, file, Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, saved.StatusCode);
        admin.DefaultRequestHeaders.IfNoneMatch.Add(before.Headers.ETag!);
        var served = await admin.GetByteArrayAsync("/brand/logo.png".ToUri(), Cancellation);
        Assert.Equal(64, OrganisationLogo.FromPng(served).Width);

        using var removed = await admin.DeleteAsync(s_logo, Cancellation);
        using var after = await admin.GetAsync("/brand/logo.png".ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NotModified, after.StatusCode);
    }

    [Fact]
    public async Task SaveMailServer_WithAnotherConnection_NeedsThePasswordAgainAndNeverShowsIt()
    {
        await using var encrypted = new ApiFactory { Settings = { ["Secrets:Key"] = "correct horse battery staple" } };
        using var admin = encrypted.CreateClientWithToken();

        using var first = await SaveAsync("smtp.example.org", "planted-password");
        using var sameHost = await SaveAsync("smtp.example.org", password: null);
        using var otherHost = await SaveAsync("smtp.example.net", password: null);
        using var otherPort = await SaveAsync("smtp.example.org", password: null, port: 2525);
        using var otherSecurity = await SaveAsync("smtp.example.org", password: null, security: "tls");

        Assert.DoesNotContain("planted", await first.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, sameHost.StatusCode);
        Assert.NotNull((await otherHost.ReadJsonAsync())["errors"]!["password"]);
        Assert.NotNull((await otherPort.ReadJsonAsync())["errors"]!["password"]);
        Assert.NotNull((await otherSecurity.ReadJsonAsync())["errors"]!["password"]);
        Assert.Equal("planted-password", encrypted.Services.GetRequiredService<MailServerProvider>().Current.Password);
        var stored = await encrypted
            .Services.GetRequiredService<Tables>()
            .FindAsync<string>("SELECT secret FROM organisation_setting", parameters: null, Cancellation);
        Assert.StartsWith(SecretCipher.Prefix, stored, StringComparison.Ordinal);

        Task<HttpResponseMessage> SaveAsync(
            string host,
            string? password,
            int? port = null,
            string security = "startTls"
        )
        {
            var server = new
            {
                host,
                port,
                security,
                password,
                user = "hall",
                from = "hall@example.org",
            };
            return admin.PutAsJsonAsync(s_mailServer, server, Cancellation);
        }
    }

    [Fact]
    public async Task MailServer_TestedAndThenSaved_SendsQueuedEmailsWithoutARestart()
    {
        await using var smtp = await MailServer.StartAsync();
        using var admin = api.CreateClientWithToken();
        var server = new
        {
            host = "127.0.0.1",
            port = smtp.Port,
            security = "none",
            from = "hall@example.org",
        };
        var queued = new OutgoingMail("waiting", [new MailParty("grace@example.org", null)], "Hello", "Hello");
        await api.Services.GetRequiredService<MailQueue>().EnqueueAsync(queued, Cancellation);

        var test = new { to = "ada@example.org", server };
        using var tested = await admin.PostAsJsonAsync("/api/settings/tests/mail".ToUri(), test, Cancellation);

        Assert.Equal("ok", (string?)(await tested.ReadJsonAsync())["items"]![0]!["level"]);
        Assert.Equal("ada@example.org", (string?)(await smtp.WaitForNextMailAsync())["to"]![0]);
        Assert.Null(api.Services.GetRequiredService<MailServerProvider>().Current.Host);

        using var saved = await admin.PutAsJsonAsync(s_mailServer, server, Cancellation);

        saved.EnsureSuccessStatusCode();
        Assert.Equal("grace@example.org", (string?)(await smtp.WaitForNextMailAsync())["to"]![0]);

        using var removed = await admin.DeleteAsync(s_mailServer, Cancellation);

        Assert.Equal(HttpStatusCode.NoContent, removed.StatusCode);
        Assert.Null(api.Services.GetRequiredService<MailServerProvider>().Current.Host);
    }

    private static async Task<JsonNode> GetJsonAsync(HttpClient client, string path) =>
        JsonNode.Parse(await client.GetStringAsync(path.ToUri(), Cancellation))!;
}
