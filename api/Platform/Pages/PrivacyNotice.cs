namespace Actors.Api.Pages;

/// <summary>Serves the target of the privacy link, which every public page has even if no policy is set.</summary>
internal static class PrivacyNotice
{
    public static void MapPrivacyNotice(this IEndpointRouteBuilder app) =>
        app.MapGet("/privacy", Show).ExcludeFromDescription();

    internal static IResult Show(HttpContext http, OrganisationProvider provider) =>
        provider.Current.PrivacyUrl is { } url
            ? Results.Redirect(url.AbsoluteUri)
            : PrivacyNoticePage.Create(http.GetPublicLanguage());
}
