using System.Text.RegularExpressions;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests the routes that register, read, change and delete files by PIN.</summary>
[Collection(PrintCollection.Name)]
public sealed partial class FileRouteTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task HomePage_WhileOnlyMembersCanPrint_PromisesNothingAboutAccounts()
    {
        var page = await api.AnonymousClient.GetStringAsync("/", TestContext.Current.CancellationToken);

        Assert.Contains("href=\"/print\"", page, StringComparison.Ordinal);
        Assert.DoesNotContain("No account", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_RegisteredAndUploaded_IsDownloadedUnchanged()
    {
        var pin = await api.RegisterFileAsync(
            new
            {
                pages = " 2, 1 ",
                copies = 2,
                two_sided = true,
            }
        );
        using (var early = await api.AnonymousClient.GetAsync($"/print/file/{pin}".ToUri(), Cancellation))
        {
            await PrintApi.AssertErrorAsync(
                early,
                HttpStatusCode.UnsupportedMediaType,
                "File has not been uploaded yet"
            );
        }

        var content = PdfBuilder.WithPageCount(2);
        using var uploaded = await api.UploadAsync(pin.ToLowerInvariant(), content);
        Assert.Equal(
            $$$"""{"pin":"{{{pin}}}","options":{"pages":"2,1","copies":2,"two_sided":true}}""",
            await uploaded.Content.ReadAsStringAsync(Cancellation)
        );

        var file = (await api.AnonymousClient.GetFromJsonAsync<JsonNode>($"/print/file/{pin}".ToUri(), Cancellation))!;
        var name = (string)file["filename"]!;
        Assert.Matches(StoredNamePattern(), name);
        using var stored = await api.AnonymousClient.GetAsync($"/print/static/{name}".ToUri(), Cancellation);
        Assert.Equal("no-store", stored.Headers.CacheControl?.ToString());
        Assert.Equal("application/pdf", stored.Content.Headers.ContentType!.ToString());
        Assert.Equal("nosniff", stored.Headers.GetValues("X-Content-Type-Options").Single());
        Assert.NotNull(stored.Content.Headers.ContentDisposition);
        Assert.Equal(content, await stored.Content.ReadAsByteArrayAsync(Cancellation));
        using var again = await api.UploadAsync(pin, content);
        await PrintApi.AssertErrorAsync(again, HttpStatusCode.UnsupportedMediaType, "File has been already uploaded");
    }

    [Theory]
    [InlineData("x", "1")]
    [InlineData(PrintFixture.Surname, "1")]
    [InlineData("Student", "S-2")]
    [InlineData(null, PrintFixture.UnionNumber)]
    public async Task Register_ForANonMember_IsForbidden(string? surname, string? number)
    {
        using var response = await api.AnonymousClient.PostAsJsonAsync(
            "/print/file".ToUri(),
            new
            {
                surname,
                number,
                filename = "a.pdf",
            },
            Cancellation
        );

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.Forbidden, "User is not found in trade union list");
    }

    [Fact]
    public async Task Register_WithAnAdminToken_NeedsNoMemberDetails()
    {
        using var response = await api.AdminClient.PostAsJsonAsync(
            "/print/file".ToUri(),
            new { filename = "a.pdf" },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Theory]
    [InlineData("a.pdf", "pdf")]
    [InlineData("noextension", "noextension")]
    [InlineData("/etc/pass'wd\"<script>.PDF ", "PDF")]
    [InlineData("..\\..\\boot.p-d-f", "p")]
    [InlineData("отчёт.пдф", "pdf")]
    public async Task Register_AnyFileName_IsStoredUnderASafeName(string filename, string extension)
    {
        var pin = await api.RegisterFileAsync(filename: filename);
        using var uploaded = await api.UploadAsync(pin, PdfBuilder.WithPageCount(1));

        var file = (await api.AnonymousClient.GetFromJsonAsync<JsonNode>($"/print/file/{pin}".ToUri(), Cancellation))!;
        Assert.EndsWith($".{extension}", (string)file["filename"]!, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("a.")]
    [InlineData("a. - !")]
    [InlineData("")]
    public async Task Register_WithoutAFileExtension_IsUnprocessable(string filename)
    {
        using var response = await api.AnonymousClient.PostAsJsonAsync(
            "/print/file".ToUri(),
            new
            {
                surname = PrintFixture.Surname,
                number = PrintFixture.UnionNumber,
                filename,
            },
            Cancellation
        );

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.UnprocessableEntity, "Unprocessable file instance");
    }

    [Fact]
    public async Task Register_WithAVeryLongUnicodeName_Succeeds() =>
        await api.RegisterFileAsync(filename: string.Concat(Enumerable.Repeat("😀", 1_100)) + ".pdf");

    [Theory]
    [InlineData("""{"filename":1}""", "body.filename")]
    [InlineData("""{}""", "body.filename")]
    [InlineData("""{"filename":"a.pdf","options":[]}""", "body.options")]
    [InlineData("""{"filename":"a.pdf","options":{"pages":1}}""", "body.options.pages")]
    [InlineData("""{"filename":"a.pdf","options":{"pages":"0"}}""", "body.options.pages")]
    [InlineData("""{"filename":"a.pdf","options":{"pages":"5-2"}}""", "body.options.pages")]
    [InlineData("""{"filename":"a.pdf","options":{"copies":0}}""", "body.options.copies")]
    [InlineData("""{"filename":"a.pdf","options":{"copies":51}}""", "body.options.copies")]
    [InlineData("""{"filename":"a.pdf","options":{"copies":1.5}}""", "body.options.copies")]
    [InlineData("""{"filename":"a.pdf","options":{"copies":"many"}}""", "body.options.copies")]
    [InlineData("""{"filename":"a.pdf","options":{"two_sided":"perhaps"}}""", "body.options.two_sided")]
    [InlineData("""{"filename":"a\uD800.pdf"}""", "body.filename")]
    [InlineData("not json", "body")]
    public async Task Register_WithAnInvalidBody_ReportsTheErrorLocation(string body, string at)
    {
        using var content = new StringContent(body, Encoding.UTF8, "application/json");
        using var response = await api.AdminClient.PostAsync("/print/file".ToUri(), content, Cancellation);

        await PrintApi.AssertValidationErrorAsync(response, at);
    }

    [Fact]
    public async Task UpdateOptions_WithOnlySomeOptions_KeepsTheRest()
    {
        var pin = await api.NewFileAsync(
            new
            {
                pages = "1",
                copies = 2,
                two_sided = true,
            }
        );

        await AssertPatchedOptionsAsync(pin, new { copies = 3 }, """{"pages":"1","copies":3,"two_sided":true}""");
        await AssertPatchedOptionsAsync(
            pin,
            new { two_sided = false },
            """{"pages":"1","copies":3,"two_sided":false}"""
        );
        await AssertPatchedOptionsAsync(pin, new { pages = "" }, """{"pages":"","copies":3,"two_sided":false}""");
    }

    [Fact]
    public async Task UpdateOptions_WithInvalidValues_ChangesNothing()
    {
        var pin = await api.NewFileAsync(new { pages = "1" });

        using var beyond = await PatchOptionsAsync(pin, new { pages = "3" });
        using var tooMany = await PatchOptionsAsync(pin, new { copies = 50, pages = "" });
        using var unknown = await PatchOptionsAsync("NOSUCH", new { copies = 1 });

        await PrintApi.AssertErrorAsync(beyond, HttpStatusCode.RequestedRangeNotSatisfiable, "Invalid format");
        await PrintApi.AssertErrorAsync(
            tooMany,
            HttpStatusCode.RequestEntityTooLarge,
            "Content too large, count of page: 50 is allowed"
        );
        await PrintApi.AssertErrorAsync(unknown, HttpStatusCode.NotFound, "Pin NOSUCH not found");
        await AssertPatchedOptionsAsync(pin, new { }, """{"pages":"1","copies":1,"two_sided":false}""");
    }

    [Fact]
    public async Task UpdateOptions_BeforeTheUpload_IsValidatedOnUpload()
    {
        var pin = await api.RegisterFileAsync();
        await AssertPatchedOptionsAsync(
            pin,
            new { pages = "9-10" },
            """{"pages":"9-10","copies":1,"two_sided":false}"""
        );

        using var refused = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2));
        await PrintApi.AssertErrorAsync(refused, HttpStatusCode.RequestedRangeNotSatisfiable);
        await AssertPatchedOptionsAsync(pin, new { pages = "" }, """{"pages":"","copies":1,"two_sided":false}""");
        using var accepted = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2));
        Assert.Equal(HttpStatusCode.OK, accepted.StatusCode);
    }

    [Fact]
    public async Task Delete_IsAllowedOnlyForTheOwner_AndRemovesThePinAndContent()
    {
        var pin = await api.NewFileAsync();
        var name = (string)
            (await api.AnonymousClient.GetFromJsonAsync<JsonNode>($"/print/file/{pin}".ToUri(), Cancellation))![
                "filename"
            ]!;

        using var stranger = await api.AnonymousClient.DeleteAsync($"/print/file/{pin}".ToUri(), Cancellation);
        await PrintApi.AssertErrorAsync(stranger, HttpStatusCode.Forbidden);
        using var owner = await api.AnonymousClient.DeleteAsync(
            $"/print/file/{pin}?surname={PrintFixture.Surname}&number={PrintFixture.UnionNumber}".ToUri(),
            Cancellation
        );
        Assert.Equal("""{"status":"ok"}""", await owner.Content.ReadAsStringAsync(Cancellation));

        using var gone = await api.AnonymousClient.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
        using var content = await api.AnonymousClient.GetAsync($"/print/static/{name}".ToUri(), Cancellation);
        using var again = await api.AnonymousClient.DeleteAsync($"/print/file/{pin}".ToUri(), Cancellation);
        await PrintApi.AssertErrorAsync(gone, HttpStatusCode.NotFound, "1 file(s) not found");
        await PrintApi.AssertErrorAsync(content, HttpStatusCode.NotFound);
        await PrintApi.AssertErrorAsync(again, HttpStatusCode.NotFound, $"Pin {pin} not found");
    }

    [Fact]
    public async Task PrintApiRouteError_IsInEnglishAndRussian_EvenIfFrenchIsRequested()
    {
        var pin = await api.NewFileAsync();
        var owner = $"surname={PrintFixture.Surname}&number={PrintFixture.UnionNumber}";

        using var stranger = await api.AnonymousClient.DeleteAsync(
            $"/print/file/{pin}?language=fr".ToUri(),
            Cancellation
        );
        using var deleted = await api.AnonymousClient.DeleteAsync($"/print/file/{pin}?{owner}".ToUri(), Cancellation);
        using var gone = await api.AnonymousClient.GetAsync($"/print/file/{pin}?language=fr".ToUri(), Cancellation);

        deleted.EnsureSuccessStatusCode();
        Assert.Equal("Удалить файл может только его владелец", (string?)(await stranger.ReadJsonAsync())["ru"]);

        // "ru" keeps the title that clients know, although the detail has a translation.
        var error = await gone.ReadJsonAsync();
        Assert.Equal(("1 file(s) not found", "Файл не найден"), ((string?)error["message"], (string?)error["ru"]));
    }

    [Theory]
    [InlineData("..%2factors.db")]
    [InlineData("..%5cactors.db")]
    [InlineData("%2e%2e%2f.spool")]
    [InlineData(".spool")]
    public async Task DownloadContent_WithPathTraversal_ReturnsNotFound(string name)
    {
        using var response = await api.AnonymousClient.GetAsync($"/print/static/{name}".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Theory]
    [InlineData("%20")]
    [InlineData("%D0%90%D0%91")]
    [InlineData("..%2f..")]
    public async Task File_WithAMalformedPin_ReturnsNotFound(string pin)
    {
        using var fetched = await api.AnonymousClient.GetAsync($"/print/file/{pin}".ToUri(), Cancellation);
        using var changed = await PatchOptionsAsync(pin, new { copies = 1 });

        await PrintApi.AssertErrorAsync(fetched, HttpStatusCode.NotFound);
        await PrintApi.AssertErrorAsync(changed, HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task GetAuthMe_WithAToken_ReturnsAnIdAndOnlyStringProperties()
    {
        using var mine = await api.AdminClient.GetAsync("/auth/me".ToUri(), Cancellation);
        using var anonymous = await api.AnonymousClient.GetAsync("/auth/me".ToUri(), Cancellation);

        var me = (await mine.ReadJsonAsync()).AsObject();
        Assert.NotEqual("", (string)me["id"]!);
        Assert.All(me, member => Assert.Equal(System.Text.Json.JsonValueKind.String, member.Value!.GetValueKind()));
        await PrintApi.AssertErrorAsync(anonymous, HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task Preflight_FromAnotherOrigin_IsAllowed()
    {
        using var request = new HttpRequestMessage(HttpMethod.Options, "/print/file/ABCDEF");
        request.Headers.Add("Origin", "https://app.example.org");
        request.Headers.Add("Access-Control-Request-Method", "PATCH");
        request.Headers.Add("Access-Control-Request-Headers", "content-type");

        using var response = await api.AnonymousClient.SendAsync(request, Cancellation);

        Assert.Equal("*", response.Headers.GetValues("Access-Control-Allow-Origin").Single());
        Assert.Contains(
            "PATCH",
            response.Headers.GetValues("Access-Control-Allow-Methods").Single(),
            StringComparison.Ordinal
        );
    }

    private Task<HttpResponseMessage> PatchOptionsAsync(string pin, object options) =>
        api.AnonymousClient.PatchAsJsonAsync($"/print/file/{pin}".ToUri(), new { options }, Cancellation);

    private async Task AssertPatchedOptionsAsync(string pin, object options, string expected)
    {
        using var response = await PatchOptionsAsync(pin, options);
        Assert.Equal(
            $$"""{"pin":"{{pin}}","options":{{expected}}}""",
            await response.Content.ReadAsStringAsync(Cancellation)
        );
    }

    [GeneratedRegex("^[0-9]{4}-[0-9]{2}-[0-9]{2}-[A-Z0-9]{128}\\.pdf$", RegexOptions.NonBacktracking)]
    private static partial Regex StoredNamePattern();
}
