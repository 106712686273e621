using System.Text.Encodings.Web;
using System.Text.Unicode;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Api.Pages;

/// <summary>Renders Razor components as static HTML. A route returns a <see cref="PageResult"/> instead.</summary>
/// <remarks>
/// <c>RazorComponentResult</c> would set up navigation, authentication and forms for each request, and add Blazor's
/// headers. The public pages need none of that.
/// </remarks>
internal static class PageRenderer
{
    /// <summary>The host's services include the console's, which work only in a request that Blazor handles.</summary>
    private static readonly ServiceProvider s_services = new ServiceCollection()
#pragma warning disable RS0030 // This configures Razor. Its default encoder writes seven bytes for a Cyrillic letter.
        .AddSingleton(HtmlEncoder.Create(UnicodeRanges.All))
#pragma warning restore RS0030
        .BuildServiceProvider();

    public static async Task<string> RenderAsync(PageContext page, RenderFragment content)
    {
        var parameters = ParameterView.FromDictionary(
            new Dictionary<string, object?>
            {
                [nameof(CascadingValue<>.Value)] = page,
                [nameof(CascadingValue<>.IsFixed)] = true,
                [nameof(CascadingValue<>.ChildContent)] = content,
            }
        );

        // A renderer keeps its components until it is disposed, so it cannot be shared. It throws their exceptions.
        await using var renderer = new HtmlRenderer(s_services, NullLoggerFactory.Instance);
        return await renderer.Dispatcher.InvokeAsync(async () =>
        {
            var root = await renderer.RenderComponentAsync<CascadingValue<PageContext>>(parameters);
            return root.ToHtmlString();
        });
    }
}
