using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;

namespace Actors.Tallying.Tests.Api;

/// <summary>A page in a browser without scripts, which follows links and posts forms.</summary>
internal sealed class VisitedPage(HttpClient client, HttpStatusCode status, string html)
{
    public HttpStatusCode Status => status;

    public string Html { get; } = html;

    public IHtmlDocument Document { get; } = new HtmlParser().ParseDocument(html);

    public string? Heading => Document.QuerySelector("h2")?.TextContent;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<VisitedPage> OpenAsync(HttpClient client, string url)
    {
        using var response = await client.GetAsync(url.ToUri(), Cancellation);
        return new(client, response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    public string? GetValue(string field) => Document.QuerySelector($"input[name={field}]")!.GetAttribute("value");

    public string GetLink(string text) => Find("a", text).GetAttribute("href")!;

    public Task<VisitedPage> FollowAsync(string text) => OpenAsync(client, GetLink(text));

    /// <summary>Posts a button's form with its hidden fields and the given ones.</summary>
    public async Task<VisitedPage> PressAsync(string button, params (string Name, string Value)[] fields)
    {
        var form = Find("button", button).Closest("form")!;
        var values = form.QuerySelectorAll<IHtmlInputElement>("[type=hidden]")
            .ToDictionary(input => input.Name!, input => input.Value, StringComparer.Ordinal);
        foreach (var (name, value) in fields.Where(field => field.Name is not ("session" or "ticket")))
        {
            values[name] = value;
        }

        // Only the sessions and the tickets are checkboxes that share a name.
        var boxes = fields
            .Where(field => field.Name is "session" or "ticket")
            .Select(field => KeyValuePair.Create(field.Name, field.Value));
        using var body = new FormUrlEncodedContent(values.Concat(boxes));
        using var response = await client.PostAsync(form.GetAttribute("action")!.ToUri(), body, Cancellation);
        return new(client, response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    private IElement Find(string tag, string text) =>
        Document
            .QuerySelectorAll(tag)
            .FirstOrDefault(element => element.TextContent.Contains(text, StringComparison.Ordinal))
        ?? throw new InvalidOperationException($"The page has no '{text}': {Document.Body!.TextContent}");
}
