using System.Collections.Concurrent;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>Serves the pages that are built from web/, with the organisation's name, links and modules.</summary>
public sealed class BrandedPages(
    IWebHostEnvironment environment,
    OrganisationProvider organisation,
    IEnumerable<ProductModule> modules,
    IEnumerable<OfflinePage> offlinePages
)
{
    /// <summary>The service worker. It holds the brand version, so that browsers renew offline copies.</summary>
    public const string ServiceWorker = "sw.js";

    public const string HtmlContentType = "text/html; charset=utf-8";

    /// <summary>Must match web/src/site/service-worker/main.ts.</summary>
    private const string BrandVersionMarker = "__BRAND_VERSION__";

    /// <summary>Must match web/src/site/service-worker/main.ts.</summary>
    private const string HiddenPagesMarker = "__HIDDEN_PAGES__";

    private readonly ConcurrentDictionary<string, RenderedFile> _files = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns whether a page that the service worker downloads belongs to a module that is off.</summary>
    /// <param name="path">The page's path, such as <c>/reader.html</c>.</param>
    public bool IsHidden(string path) => GetHiddenPages(organisation.Current).Contains(path, StringComparer.Ordinal);

    /// <summary>Returns the response for a file in the web root, or null if there is no such file.</summary>
    /// <param name="name">The file's name, such as <c>print.html</c>.</param>
    public async Task<IResult?> FindResultAsync(HttpContext http, string name)
    {
        if (await FindAsync(name, http.RequestAborted) is not { } file)
        {
            return null;
        }

        http.Response.Headers.CacheControl = "no-cache";
        var contentType = name == ServiceWorker ? "text/javascript" : HtmlContentType;
        return Results.Bytes(file.Content, contentType, entityTag: file.Tag);
    }

    /// <summary>Returns a rendered file, or null if there is no such file.</summary>
    public async Task<RenderedFile?> FindAsync(string name, CancellationToken cancellationToken)
    {
        var source = environment.WebRootFileProvider.GetFileInfo(name);
        if (source is not { Exists: true, PhysicalPath: { } path })
        {
            return null;
        }

        var profile = organisation.Current;
        if (_files.TryGetValue(name, out var file) && file.Profile == profile && file.BuiltAt == source.LastModified)
        {
            return file;
        }

        var template = new PageTemplate(profile, modules);
        var text = await File.ReadAllTextAsync(path, cancellationToken);
        var content = Encoding.UTF8.GetBytes(
            name == ServiceWorker
                ? text.Replace(BrandVersionMarker, template.BrandVersion, StringComparison.Ordinal)
                    .Replace(HiddenPagesMarker, string.Join(' ', GetHiddenPages(profile)), StringComparison.Ordinal)
                : await template.RenderAsync(text)
        );
        file = new RenderedFile(content, CreateTag(content), profile, source.LastModified);
        _files[name] = file;
        return file;
    }

    internal static EntityTagHeaderValue CreateTag(byte[] content) =>
        new($"\"{Convert.ToHexStringLower(SHA256.HashData(content))}\"");

    private IEnumerable<string> GetHiddenPages(OrganisationProfile profile) =>
        offlinePages.Where(page => !profile.IsEnabled(page.Module)).Select(page => page.Path);
}

/// <summary>A page in UTF-8, with the profile and the build that it was rendered from.</summary>
public sealed record RenderedFile(
    byte[] Content,
    EntityTagHeaderValue Tag,
    OrganisationProfile Profile,
    DateTimeOffset BuiltAt
);
