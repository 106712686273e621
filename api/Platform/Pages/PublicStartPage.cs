using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>Serves the public start page with the modules' sections. The offline copy has none.</summary>
internal sealed partial class PublicStartPage(
    BrandedPages pages,
    OrganisationProvider organisation,
    IEnumerable<IStartPageSection> sections,
    IEnumerable<IStartPageCard> cards,
    TimeProvider time,
    ILogger<PublicStartPage> logger
)
{
    private const string FileName = "index.html";

    /// <summary>Must match web/index.html.</summary>
    private const string SectionsMarker = "<!-- sections -->";

    private static readonly TimeSpan s_sectionTimeout = TimeSpan.FromSeconds(2);

    public async Task<IResult> ShowAsync(HttpContext http)
    {
        if (await pages.FindAsync(FileName, http.RequestAborted) is not { } file)
        {
            return Problem.NotFound.ToResult();
        }

        var language = http.GetPublicLanguage();
        var enabled = sections.Where(section => organisation.Current.IsEnabled(section.Product));
        var withCards = HideCardsAsync(Encoding.UTF8.GetString(file.Content), http.RequestAborted);
        var parts = await Task.WhenAll(enabled.Select(section => RenderAsync(section, language, http.RequestAborted)));
        var page = await withCards;
        var html = page.Replace(SectionsMarker, string.Concat(parts), StringComparison.Ordinal);
        var content = Encoding.UTF8.GetBytes(html);
        http.Response.Headers.CacheControl = "no-cache";
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        return Results.Bytes(content, BrandedPages.HtmlContentType, entityTag: BrandedPages.CreateTag(content));
    }

    /// <summary>Hides the cards of services that are not set up. During an outage, the cards stay.</summary>
    private async Task<string> HideCardsAsync(string page, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var card in cards.Where(card => organisation.Current.IsEnabled(card.Product)))
            {
                if (!await card.IsSetUpAsync(cancellationToken).WaitAsync(s_sectionTimeout, time, cancellationToken))
                {
                    var marker = $"data-service=\"{card.Product.Name}\"";
                    page = page.Replace(marker, $"{marker} hidden", StringComparison.Ordinal);
                }
            }
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            var level = Outages.IsOutage(exception) ? LogLevel.Debug : LogLevel.Error;
            LogCardsFailed(level, exception);
        }

        return page;
    }

    private async Task<string> RenderAsync(
        IStartPageSection section,
        Language language,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var links = await section
                .ListAsync(language, cancellationToken)
                .WaitAsync(s_sectionTimeout, time, cancellationToken);
            var page = new PageContext(language, organisation.Current);
            return links.Count == 0
                ? ""
                : await PageRenderer.RenderAsync(page, StartPageLinks.Create(section.Heading, links));
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Door staff open their saved scanners from this page, so it must work during an outage.
            var level = Outages.IsOutage(exception) ? LogLevel.Debug : LogLevel.Error;
            LogSectionFailed(level, exception, section.Product.Name);
            return "";
        }
    }

    [LoggerMessage(EventId = 1, Message = "The start page was served without the section of {Product}.")]
    private partial void LogSectionFailed(LogLevel level, Exception exception, string product);

    [LoggerMessage(EventId = 2, Message = "The start page was served without checking which services are set up.")]
    private partial void LogCardsFailed(LogLevel level, Exception exception);
}
