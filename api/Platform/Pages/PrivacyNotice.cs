using System.Net;

namespace Actors.Api.Pages;

/// <summary>Serves the target of the privacy link, which every public page has even if no policy is set.</summary>
internal static class PrivacyNotice
{
    public static void MapPrivacyNotice(this IEndpointRouteBuilder app) =>
        app.MapGet("/privacy", Show).ExcludeFromDescription();

    internal static IResult Show(HttpContext http, OrganisationProvider provider)
    {
        var organisation = provider.Current;
        if (organisation.PrivacyUrl is { } url)
        {
            return Results.Redirect(url.AbsoluteUri);
        }

        var language = http.GetLanguage(area: "home");
        var advice = language.L(
            "Contact the organisation that runs this service to learn how it uses your data, "
                + "to get a copy of your data, or to have it erased."
        );
        var content = $"<p>{WebUtility.HtmlEncode(advice)}</p>";
        if (organisation.ContactLink is { } contact)
        {
            var label = WebUtility.HtmlEncode(language.L("Contact us"));
            content += $"<a class=\"go\" href=\"{WebUtility.HtmlEncode(contact)}\">{label}</a>";
        }

        return SmallPage.Create(http, language, language.L("Privacy notice"), content);
    }
}
