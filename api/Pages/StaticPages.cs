using System.Text.RegularExpressions;
using Microsoft.AspNetCore.StaticFiles;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>The files that web/ was built into.</summary>
internal static partial class StaticPages
{
    private const string Binary = "application/octet-stream";

    /// <summary>They lie beside the program, wherever it is started from.</summary>
    public static string Root => Path.Combine(AppContext.BaseDirectory, "wwwroot");

    public static void UsePages(this WebApplication app)
    {
        var types = new FileExtensionContentTypeProvider
        {
            Mappings =
            {
                [".webmanifest"] = "application/manifest+json",
                [".bcmap"] = Binary,
                [".pfb"] = Binary,
            },
        };
        app.UseStaticFiles(
            new StaticFileOptions
            {
                ContentTypeProvider = types,
                OnPrepareResponse = static file =>
                {
                    var path = file.Context.Request.Path.Value ?? "";
                    file.Context.Response.Headers.CacheControl = CacheControl(path);
                    if (path.StartsWith("/push/", StringComparison.OrdinalIgnoreCase))
                    {
                        // scripts for pages of other sites, with nothing in them that is anybody's own: a module comes from another
                        // site only with its leave, whoever asks
                        file.Context.Response.Headers.AccessControlAllowOrigin = "*";
                    }
                },
            }
        );
    }

    /// <summary>A page that speaks the visitor's language by itself, under an address of its own.</summary>
    public static void MapPage(this IEndpointRouteBuilder app, string route, string page) =>
        app.MapGet(route, (HttpContext http, IWebHostEnvironment environment) =>
            {
                http.Response.Headers.CacheControl = "no-cache";
                return environment.WebRootFileProvider.GetFileInfo(page) is { Exists: true, PhysicalPath: { } path }
                    ? Results.File(path, "text/html; charset=utf-8")
                    : Problem.NotFound.ToResult();
            })
            .ExcludeFromDescription();

    /// <summary>A name with a hash never changes its content; everything else is asked for again, the service worker above all.</summary>
    internal static string CacheControl(string path) =>
        Hashed().IsMatch(path) ? "public, max-age=31536000, immutable" : "no-cache";

    [GeneratedRegex(@"^/assets/.+-[A-Za-z0-9_-]{8}\.[a-z0-9]+$", RegexOptions.NonBacktracking)]
    private static partial Regex Hashed();
}

/// <summary>The languages of the pages.</summary>
internal static class Languages
{
    /// <summary>The first of the visitor's languages that we speak; French for the others, as those who ask for none are served too.</summary>
    public static string Choose(string? acceptLanguage, bool withRussian = false)
    {
        var wanted = StringWithQualityHeaderValue.TryParseList([acceptLanguage ?? ""], out var given) ? given : [];
        return wanted
            .Where(language => language.Quality is not 0)
            .OrderByDescending(language => language.Quality ?? 1)
            .Select(language => language.Value.ToString().Split('-')[0].ToLowerInvariant())
            .FirstOrDefault(language => language is "fr" or "en" || (withRussian && language is "ru"))
            ?? "fr";
    }
}
