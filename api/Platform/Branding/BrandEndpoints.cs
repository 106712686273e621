using Microsoft.AspNetCore.Mvc;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Branding;

/// <summary>Serves the organisation's colours, logo, icons and public details to every page.</summary>
public static class BrandEndpoints
{
    private const string PngType = "image/png";

    public static void MapBrand(this IEndpointRouteBuilder app)
    {
        var brand = app.MapGroup("/brand").ExcludeFromDescription();
        brand.MapGet("theme.css", GetTheme);
        brand.MapGet("organisation.json", GetDetails);
        brand.MapGet("logo.png", (HttpContext http, BrandImages images) =>
            Serve(http, images.GetLogo(OrganisationLogo.MaxSize, OrganisationLogo.MaxSize), PngType)
        );
        brand.MapIcon("icon-192.png", pixels: 192, maskable: false);
        brand.MapIcon("icon-512.png", pixels: 512, maskable: false);
        brand.MapIcon("maskable-512.png", pixels: 512, maskable: true);
        brand.MapIcon("apple-touch-icon.png", pixels: 180, maskable: true);
    }

    /// <summary>Returns a response that browsers keep, and revalidate each time they use it.</summary>
    public static IResult Serve(HttpContext http, byte[] content, string contentType)
    {
        http.Response.Headers.CacheControl = "no-cache";
        var hash = Convert.ToHexStringLower(SHA256.HashData(content).AsSpan(0, 16));
        return Results.Bytes(content, contentType, entityTag: new EntityTagHeaderValue($"\"{hash}\""));
    }

    private static void MapIcon(this IEndpointRouteBuilder brand, string name, int pixels, bool maskable) =>
        brand.MapGet(name, (HttpContext http, BrandImages images) =>
            Serve(http, images.GetIcon(pixels, maskable), PngType)
        );

    private static IResult GetTheme(HttpContext http, OrganisationProvider organisation)
    {
        var sheet = ThemeStyleSheet.Create(organisation.Current.Palette);
        return Serve(http, Encoding.UTF8.GetBytes(sheet), "text/css");
    }

    private static IResult GetDetails(
        HttpContext http,
        OrganisationProvider organisation,
        [FromServices] IEnumerable<ProductModule> modules
    )
    {
        var profile = organisation.Current;
        var details = new
        {
            profile.Name,
            HasLogo = profile.LogoVersion is not null,
            ThemeColour = profile.Palette.Deep,
            Links = new
            {
                LegalNotice = profile.LegalNoticeUrl?.AbsoluteUri,
                Privacy = profile.PrivacyUrl?.AbsoluteUri,
                Accessibility = profile.AccessibilityUrl?.AbsoluteUri,
                Contact = profile.ContactLink,
            },
            profile.Phone,
            profile.Address,
            profile.MemberNumberLabel,
            Modules = modules.ToDictionary(item => item.Name, profile.IsEnabled),
        };
        return Serve(http, JsonSerializer.SerializeToUtf8Bytes(details, JsonSerializerOptions.Web), "application/json");
    }
}
