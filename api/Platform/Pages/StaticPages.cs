using System.Text.RegularExpressions;
using Microsoft.AspNetCore.StaticFiles;

namespace Actors.Api.Pages;

/// <summary>Serves the static files that are built from web/.</summary>
public static partial class StaticPages
{
    private const string BinaryContentType = "application/octet-stream";

    /// <summary>The web root. It is next to the executable, regardless of the working directory.</summary>
    public static string WebRootPath => Path.Combine(AppContext.BaseDirectory, "wwwroot");

    public static void AddPages(this IServiceCollection services) =>
        services.AddSingleton<BrandedPages>().AddSingleton<PublicStartPage>();

    public static void UsePages(this WebApplication app)
    {
        var offlinePages = app.Services.GetServices<OfflinePage>().Select(page => page.Path);
        HashSet<string> offlinePaths = ["/sw.js", "/index.html", .. offlinePages];
        app.Use((http, next) => ServeOfflineFileAsync(http, next, offlinePaths));
        var crossOrigin = app.Services.GetServices<CrossOriginFolder>().ToList();
        var types = new FileExtensionContentTypeProvider
        {
            Mappings =
            {
                [".webmanifest"] = "application/manifest+json",
                [".bcmap"] = BinaryContentType,
                [".pfb"] = BinaryContentType,
            },
        };
        // Pages contain placeholders, so they must never be served as they are.
        types.Mappings.Remove(".html");
        app.UseStaticFiles(
            new StaticFileOptions
            {
                ContentTypeProvider = types,
                OnPrepareResponse = file =>
                {
                    var path = file.Context.Request.Path.Value ?? "";
                    file.Context.Response.Headers.CacheControl = GetCacheControl(path);
                    if (crossOrigin.Exists(folder => path.StartsWith(folder.Path, StringComparison.OrdinalIgnoreCase)))
                    {
                        file.Context.Response.Headers.AccessControlAllowOrigin = "*";
                    }
                },
            }
        );
    }

    /// <summary>Maps a route to a static HTML page. The page selects its language in the browser.</summary>
    public static void MapPage(this IEndpointRouteBuilder app, string route, string page) =>
        app.MapGet(route, async (HttpContext http, BrandedPages pages) =>
                await pages.FindResultAsync(http, page) ?? Problem.NotFound.ToResult()
            )
            .ExcludeFromDescription();

    /// <summary>Serves the service worker, and the pages that it downloads by file name for offline use.</summary>
    private static async Task ServeOfflineFileAsync(HttpContext http, RequestDelegate next, HashSet<string> paths)
    {
        var request = http.Request;
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        var path = request.Path.Value ?? "";
        if (isRead && paths.Contains(path))
        {
            var pages = http.RequestServices.GetRequiredService<BrandedPages>();
            if (pages.IsHidden(path))
            {
                await http.WriteSwitchedOffAsync();
                return;
            }

            if (await pages.FindResultAsync(http, path[1..]) is { } result)
            {
                await result.ExecuteAsync(http);
                return;
            }
        }

        await next(http);
    }

    /// <summary>
    /// Returns the Cache-Control value for a file. Files with a content hash in their name are immutable. All others,
    /// especially the service worker, must be revalidated.
    /// </summary>
    internal static string GetCacheControl(string path) =>
        HashedAssetRegex().IsMatch(path) ? "public, max-age=31536000, immutable" : "no-cache";

    [GeneratedRegex(@"^/assets/.+-[A-Za-z0-9_-]{8}\.[a-z0-9]+$", RegexOptions.NonBacktracking)]
    private static partial Regex HashedAssetRegex();
}
