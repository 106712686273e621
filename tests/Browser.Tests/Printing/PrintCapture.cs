namespace Actors.Browser.Tests.Printing;

/// <summary>Stands in for the printer of a terminal that prints through the browser.</summary>
internal static class PrintCapture
{
    // The terminal discards its pictures after printing, so they are copied.
    private const string Script = """
        window.print = () => {
          for (const image of document.querySelectorAll('#paper img')) {
            const copy = document.createElement('canvas');
            copy.className = 'captured-page';
            copy.style.display = 'none';
            copy.width = image.naturalWidth;
            copy.height = image.naturalHeight;
            copy.getContext('2d').drawImage(image, 0, 0);
            document.body.append(copy);
          }
          window.dispatchEvent(new Event('afterprint'));
        };
        """;

    /// <summary>Replaces <c>window.print</c> from the next navigation on.</summary>
    /// <returns>A hidden canvas for each page that has been printed since the terminal was loaded.</returns>
    public static async Task<ILocator> StartAsync(IPage terminal)
    {
        await terminal.AddInitScriptAsync(Script);
        return terminal.Locator(".captured-page");
    }
}
