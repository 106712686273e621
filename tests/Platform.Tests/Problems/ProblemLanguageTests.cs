using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Actors.Api.Pages;
using Actors.Api.Problems;
using Actors.Organisations;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Problems;

public sealed class ProblemLanguageTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("", "", null, null, "fr")]
    [InlineData("", "", "*", null, "fr")]
    [InlineData("", "", ";;;,,,", null, "fr")]
    [InlineData("", "", "en-GB,en;q=0.9,fr;q=0.8", null, "en")]
    [InlineData("", "", "ja, en;q=0.5, FR-ca;q=0.7", null, "fr")]
    [InlineData("", "", "en;q=0, fr;q=0.1", null, "fr")]
    [InlineData("", "", "ja", null, "en")]
    [InlineData("", "", "de-AT", null, "de")]
    [InlineData("", "", "de-AT", "console", "en")]
    [InlineData("", "de", "fr", null, "de")]
    [InlineData("", "de", "fr", "console", "fr")]
    [InlineData("en", "de", "fr", null, "en")]
    [InlineData("../x", "", "fr", null, "fr")]
    public void GetLanguage_UsesTheFirstRequestedLanguageThatIsSupported(
        string parameter,
        string cookie,
        string? header,
        string? area,
        string expected
    )
    {
        var organisation = OrganisationProvider.Fixed(new OrganisationProfile());
        using var services = new ServiceCollection().AddSingleton(organisation).BuildServiceProvider();
        var http = new DefaultHttpContext { RequestServices = services };
        http.Request.QueryString = QueryString.Create("language", parameter);
        http.Request.Headers.Cookie = $"{RequestLanguage.CookieName}={cookie}";
        http.Request.Headers.AcceptLanguage = header;

        var language = area is null ? http.GetPublicLanguage() : http.GetLanguage(area);

        Assert.Equal(expected, language.Code);
    }

    [Theory]
    [InlineData("*", "There is no scope 'x'.")]
    [InlineData("fr-FR", "Le droit «\u00a0x\u00a0» n’existe pas.")]
    [InlineData("de", "There is no scope 'x'.")]
    public async Task Problem_IsTranslated_WithEnglishAsTheFallback(string language, string expected)
    {
        var problem = await PostAndReadProblemAsync(
            "/api/tokens",
            new { name = "a", scopes = new[] { "x" } },
            language
        );

        Assert.Equal(
            ["code", "detail", "errors", "status", "title", "traceId", "type"],
            GetSortedPropertyNames(problem)
        );
        Assert.Equal("invalid", (string?)problem["code"]);
        Assert.Equal(expected, (string?)problem["detail"]);
        Assert.Equal(expected, (string?)problem["errors"]!["scopes"]![0]);
    }

    [Fact]
    public async Task Problem_ThatQuotesArabic_HasNoDirectionMarks()
    {
        var problem = await PostAndReadProblemAsync("/api/tokens", new { name = "a", scopes = new[] { "باب" } }, "*");

        Assert.Equal("There is no scope 'باب'.", (string?)problem["detail"]);
    }

    [Fact]
    public async Task Problem_FromAValidationAttribute_IsTranslated()
    {
        var body = new
        {
            user = "ada",
            origin = "portal",
            summary = "Two\nlines",
        };

        var problem = await PostAndReadProblemAsync("/api/notifications", body, "fr");

        Assert.Equal("La requête contient des valeurs non autorisées.", (string?)problem["title"]);
        Assert.Equal("Summary ne doit pas contenir de caractères de contrôle.", (string?)problem["detail"]);
        Assert.Equal((string?)problem["detail"], (string?)problem["errors"]!["summary"]![0]);
    }

    [Fact]
    public void EveryValidationAttribute_OfARequestBody_HasAFrenchMessage()
    {
        // Skip settings and the print-api routes, whose validation messages are always in English.
        var messages = ProductAssemblies
            .Api.SelectMany(assembly => assembly.GetTypes())
            .Where(type => !type.IsAssignableTo(typeof(ISettings)) && type.Namespace != "Actors.Api.Printing")
            .SelectMany(type => type.GetProperties())
            .SelectMany(property => property.GetCustomAttributes<ValidationAttribute>())
            .Select(attribute => attribute.FormatErrorMessage("Name"))
            .ToHashSet(StringComparer.Ordinal);

        Assert.NotEmpty(messages);
        Assert.All(messages, message =>
        {
            var text = ValidationMessages.ToLocalizableText(message);
            Assert.Equal(message, text.ToString());
            Assert.NotEqual(message, Languages.Find("fr")!.Translate(text));
        });
    }

    private static IEnumerable<string> GetSortedPropertyNames(JsonObject problem) =>
        problem.Select(member => member.Key).Order(StringComparer.Ordinal);

    private async Task<JsonObject> PostAndReadProblemAsync(string path, object body, string language)
    {
        using var client = api.CreateClientWithToken();
        client.DefaultRequestHeaders.AcceptLanguage.ParseAdd(language);
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        return (await response.Content.ReadFromJsonAsync<JsonObject>(Cancellation))!;
    }
}
