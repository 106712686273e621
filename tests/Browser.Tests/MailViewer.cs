namespace Actors.Browser.Tests;

internal static class MailViewer
{
    /// <summary>Shows the HTML of an email that <see cref="MailServer"/> received, with its images.</summary>
    public static Task ShowMailAsync(this IPage page, JsonNode mail)
    {
        var html = (string)mail["html"]!;
        foreach (var (id, image) in mail["images"]!.AsObject())
        {
            html = html.Replace($"cid:{id.Trim('<', '>')}", $"data:image/png;base64,{image}", StringComparison.Ordinal);
        }

        return page.GotoAsync($"data:text/html;charset=utf-8,{Uri.EscapeDataString(html)}");
    }
}
