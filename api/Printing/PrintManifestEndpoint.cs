using System.Text.Json.Nodes;
using Actors.Api.Branding;

namespace Actors.Api.Printing;

/// <summary>Serves the print page's web app manifest, from the template of web/build/print-manifests.ts.</summary>
internal static class PrintManifestEndpoint
{
    public static void MapPrintManifest(this IEndpointRouteBuilder app) =>
        app.MapGet("/print.{language}.webmanifest", GetAsync).ExcludeFromDescription();

    private static async Task<IResult> GetAsync(
        HttpContext http,
        IWebHostEnvironment environment,
        OrganisationProvider organisation,
        string language
    )
    {
        var code = Languages.Choose([language]).Code;
        var template = environment.WebRootFileProvider.GetFileInfo($"manifests/print.{code}.json");
        if (template is not { Exists: true, PhysicalPath: { } path })
        {
            return Problem.NotFound.ToResult();
        }

        var manifest = JsonNode.Parse(await File.ReadAllTextAsync(path, http.RequestAborted))!.AsObject();
        var content = WebAppManifest.Complete(manifest, organisation.Current);
        return BrandEndpoints.Serve(http, content, WebAppManifest.ContentType);
    }
}
