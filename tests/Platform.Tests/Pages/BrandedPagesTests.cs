using Actors.Api.Pages;
using Actors.Organisations;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Platform.Tests.Pages;

public sealed class BrandedPagesTests(SharedApiFactory api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IEnumerable<ProductModule> Modules => api.Services.GetServices<ProductModule>();

    [Theory]
    [InlineData("/")]
    [InlineData("/index.html")]
    [InlineData("/reader.html")]
    [InlineData("/scanner-check.html")]
    [InlineData("/print")]
    [InlineData("/terminal")]
    [InlineData("/permit")]
    [InlineData("/notifications")]
    public async Task Get_Page_CarriesTheBrandAndNoPlaceholder(string path)
    {
        using var visitor = api.CreateClient();

        var html = await visitor.GetStringAsync(path.ToUri(), Cancellation);

        Assert.Contains("/brand/theme.css?v=", html, StringComparison.Ordinal);
        Assert.DoesNotContain("{{", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_SourceOfAPage_IsNotFound()
    {
        using var visitor = api.CreateClient();

        using var response = await visitor.GetAsync("/print.html".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NotFound, response.StatusCode);
    }

    [Fact]
    public async Task Get_UnchangedPage_IsNotSentAgain()
    {
        using var visitor = api.CreateClient();
        using var first = await visitor.GetAsync("/".ToUri(), Cancellation);
        visitor.DefaultRequestHeaders.IfNoneMatch.Add(first.Headers.ETag!);

        using var second = await visitor.GetAsync("/".ToUri(), Cancellation);

        Assert.Equal(HttpStatusCode.NotModified, second.StatusCode);
    }

    [Fact]
    public async Task StartPage_WithAModuleSwitchedOff_LacksItsCard()
    {
        var organisation = new OrganisationProfile
        {
            Name = "Montclair",
            DisabledModules = [PrintingGrainModule.Product],
        };

        var html = await RenderAsync("index.html", organisation);

        Assert.Contains("<title>Montclair</title>", html, StringComparison.Ordinal);
        Assert.Contains("href=\"/permit\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("href=\"/print\"", html, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task StartPage_UntilAServiceIsSetUp_HidesItsCard(bool isSetUp)
    {
        var cards = api.Services.GetServices<IStartPageCard>().Select(card => new FixedCard(card.Product, isSetUp));
        var page = ActivatorUtilities.CreateInstance<PublicStartPage>(api.Services, cards);

        var result = await page.ShowAsync(new DefaultHttpContext { RequestServices = api.Services });

        var html = Encoding.UTF8.GetString(Assert.IsType<FileContentHttpResult>(result).FileContents.Span);
        Assert.Equal(!isSetUp, html.Contains("data-service=\"printing\" hidden", StringComparison.Ordinal));
        Assert.Equal(!isSetUp, html.Contains("data-service=\"meetings\" hidden", StringComparison.Ordinal));
    }

    [Fact]
    public async Task PrintPage_WithAWordForTheMemberNumber_UsesOnlyThatWord()
    {
        var html = await RenderAsync("print.html", new OrganisationProfile { MemberNumberLabel = "Library card" });

        Assert.Contains(">Library card</label>", html, StringComparison.Ordinal);
        Assert.DoesNotContain("Member number", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ServiceWorker_ForAnyBrand_HoldsItsVersion()
    {
        var organisation = new OrganisationProfile { Colour = "#c8102e" };

        var script = await RenderAsync(BrandedPages.ServiceWorker, organisation);

        Assert.Contains(new PageTemplate(organisation, Modules).BrandVersion, script, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ServiceWorker_OnlyWithEventsSwitchedOff_SkipsTheScannerPages()
    {
        const string HiddenPages = "/reader.html /scanner-check.html";
        var withoutEvents = new OrganisationProfile { DisabledModules = [TallyingProduct.Module] };

        var whileOff = await RenderAsync(BrandedPages.ServiceWorker, withoutEvents);
        var whileOn = await RenderAsync(BrandedPages.ServiceWorker, new OrganisationProfile());

        Assert.Contains(HiddenPages, whileOff, StringComparison.Ordinal);
        Assert.DoesNotContain(HiddenPages, whileOn, StringComparison.Ordinal);
    }

    private async Task<string> RenderAsync(string name, OrganisationProfile organisation)
    {
        var environment = api.Services.GetRequiredService<IWebHostEnvironment>();
        var pages = new BrandedPages(
            environment,
            OrganisationProvider.Fixed(organisation),
            Modules,
            api.Services.GetServices<OfflinePage>()
        );
        var file = await pages.FindAsync(name, Cancellation);
        Assert.NotNull(file);
        return System.Text.Encoding.UTF8.GetString(file.Content);
    }

    private sealed record FixedCard(ProductModule Product, bool IsSetUp) : IStartPageCard
    {
        public Task<bool> IsSetUpAsync(CancellationToken cancellationToken) => Task.FromResult(IsSetUp);
    }
}
