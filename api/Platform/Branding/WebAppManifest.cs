using System.Text.Json.Nodes;

namespace Actors.Api.Branding;

/// <summary>Gives an installable page the organisation's name, colour and icons.</summary>
public static class WebAppManifest
{
    public const string ContentType = "application/manifest+json";

    /// <summary>Completes a manifest that has a name, and returns it in UTF-8.</summary>
    public static byte[] Complete(JsonObject manifest, OrganisationProfile organisation)
    {
        if (organisation.IsNamed)
        {
            manifest["name"] = $"{(string?)manifest["name"]} · {organisation.Name}";
        }

        var colour = organisation.Palette.Deep;
        manifest["background_color"] = colour;
        manifest["theme_color"] = colour;

        // A browser updates the icon of an installed app only if its URL changes.
        var version = organisation.LogoVersion ?? organisation.Colour[1..];
        manifest["icons"] = new JsonArray(
            CreateIcon($"icon-192.png?v={version}", "192x192", "any"),
            CreateIcon($"icon-512.png?v={version}", "512x512", "any"),
            CreateIcon($"maskable-512.png?v={version}", "512x512", "maskable")
        );
        return JsonSerializer.SerializeToUtf8Bytes(manifest);
    }

    private static JsonObject CreateIcon(string file, string sizes, string purpose) =>
        new()
        {
            ["src"] = $"/brand/{file}",
            ["sizes"] = sizes,
            ["type"] = "image/png",
            ["purpose"] = purpose,
        };
}
