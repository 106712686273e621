using System.Text.RegularExpressions;
using Microsoft.AspNetCore.StaticFiles;

namespace Actors.Api.Pages;

/// <summary>Serves the static files that are built from web/.</summary>
internal static partial class StaticPages
{
    private const string BinaryContentType = "application/octet-stream";

    /// <summary>The web root. It is next to the executable, regardless of the working directory.</summary>
    public static string WebRootPath => Path.Combine(AppContext.BaseDirectory, "wwwroot");

    public static void UsePages(this WebApplication app)
    {
        var types = new FileExtensionContentTypeProvider
        {
            Mappings =
            {
                [".webmanifest"] = "application/manifest+json",
                [".bcmap"] = BinaryContentType,
                [".pfb"] = BinaryContentType,
            },
        };
        app.UseStaticFiles(
            new StaticFileOptions
            {
                ContentTypeProvider = types,
                OnPrepareResponse = static file =>
                {
                    var path = file.Context.Request.Path.Value ?? "";
                    file.Context.Response.Headers.CacheControl = GetCacheControl(path);
                    if (path.StartsWith("/push/", StringComparison.OrdinalIgnoreCase))
                    {
                        // Other sites import these scripts as modules, which requires CORS. The scripts contain no
                        // private data, so any origin is allowed.
                        file.Context.Response.Headers.AccessControlAllowOrigin = "*";
                    }
                },
            }
        );
    }

    /// <summary>Maps a route to a static HTML page. The page selects its language in the browser.</summary>
    public static void MapPage(this IEndpointRouteBuilder app, string route, string page) =>
        app.MapGet(route, (HttpContext http, IWebHostEnvironment environment) =>
            {
                http.Response.Headers.CacheControl = "no-cache";
                return environment.WebRootFileProvider.GetFileInfo(page) is { Exists: true, PhysicalPath: { } path }
                    ? Results.File(path, "text/html; charset=utf-8")
                    : Problem.NotFound.ToResult();
            })
            .ExcludeFromDescription();

    /// <summary>
    /// Returns the Cache-Control value for a file. Files with a content hash in their name are immutable. All others,
    /// especially the service worker, must be revalidated.
    /// </summary>
    internal static string GetCacheControl(string path) =>
        HashedAssetRegex().IsMatch(path) ? "public, max-age=31536000, immutable" : "no-cache";

    [GeneratedRegex(@"^/assets/.+-[A-Za-z0-9_-]{8}\.[a-z0-9]+$", RegexOptions.NonBacktracking)]
    private static partial Regex HashedAssetRegex();
}
