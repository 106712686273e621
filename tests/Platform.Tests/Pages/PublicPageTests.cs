using System.Security.Cryptography;
using Actors.Api.Pages;
using Actors.Organisations;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Pages;

/// <summary>Checks what all statically rendered pages have in common.</summary>
public sealed class PublicPageTests
{
    private const string Harmless = "Harmless";
    private const string Hostile = "\"' onfocus=alert(1) ></title></style><script>alert(1)</script>&amp;<!--";

    public static TheoryData<string> Pages => [.. CreatePages(Harmless).Keys];

    [Fact]
    public void Samples_IncludeEveryPage()
    {
        var pages = ProductAssemblies
            .Api.SelectMany(assembly => assembly.GetExportedTypes())
            .Where(type => type.IsAssignableTo(typeof(PublicComponent)))
            .Where(type => type.GetMethods().Any(method => method.ReturnType == typeof(PageResult)))
            .Select(type => type.Name)
            .ToHashSet();

        Assert.NotEmpty(pages);
        Assert.Subset(CreatePages(Harmless).Keys.ToHashSet(), pages);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task Page_WithMarkupInEveryText_ShowsItAsText(string page)
    {
        var harmless = await RenderAsync(page, Harmless);

        var hostile = await RenderAsync(page, Hostile);

        var expected = ListContent(harmless.Html)
            .Select(text => text.Replace(Harmless, Hostile, StringComparison.Ordinal));
        Assert.Equal(expected, ListContent(hostile.Html), StringComparer.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task Page_HasNoScriptCookieOrHeaderOfBlazor(string page)
    {
        HashSet<string> allowed = ["Content-Type", "Content-Length", "Content-Security-Policy", "Vary"];

        var (html, headers) = await RenderAsync(page, Harmless);

        Assert.StartsWith("<!DOCTYPE html>", html, StringComparison.Ordinal);
        Assert.Subset(allowed, headers.Keys.ToHashSet());
        Assert.DoesNotContain("<!--", html, StringComparison.Ordinal);
        Assert.DoesNotContain(Parse(html).Scripts, script =>
            script.GetAttribute("src") is not ("/_ticket/ticket.js" or "/join.js")
        );
    }

    [Fact]
    public async Task Page_WithOtherAlphabets_DoesNotEscapeThem()
    {
        const string Name = "Zoé Иванова 李";

        var (html, _) = await RenderAsync(nameof(AdvicePage), Name);

        Assert.Contains($"<h1>{Name}</h1>", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SmallPage_AllowsItsStyleSheetByHash()
    {
        var (html, headers) = await RenderAsync(nameof(AdvicePage), Harmless);

        var sheet = Parse(html).QuerySelector("style")!.TextContent;
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(sheet)));
        Assert.Contains($"'sha256-{hash}'", headers.ContentSecurityPolicy.ToString(), StringComparison.Ordinal);
    }

    private static Dictionary<string, PageResult> CreatePages(string text) =>
        new PublicPageSamples(text, Language.English).CreateAll();

    private static async Task<(string Html, IHeaderDictionary Headers)> RenderAsync(string page, string text)
    {
        var organisation = new OrganisationProfile
        {
            Name = text,
            Address = text,
            ContactEmail = text,
        };
        await using var services = new ServiceCollection()
            .AddLogging()
            .AddSingleton(OrganisationProvider.Fixed(organisation))
            .BuildServiceProvider();
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { RequestServices = services, Response = { Body = body } };
        await CreatePages(text)[page].ExecuteAsync(http);
        return (Encoding.UTF8.GetString(body.ToArray()), http.Response.Headers);
    }

    private static IHtmlDocument Parse(string html) => new HtmlParser().ParseDocument(html);

    /// <summary>Lists the elements as a browser reads them, except the hash of the questions.</summary>
    private static IEnumerable<string> ListContent(string html) =>
        from element in Parse(html).QuerySelectorAll(":not([name=questions])")
        let attributes = element.Attributes.Select(attribute => $"{attribute.Name}={attribute.Value}")
        select $"{element.LocalName} [{string.Join(", ", attributes)}] {element.TextContent}";
}
