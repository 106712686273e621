using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>
/// Chooses the language of a response. web/src/shared/i18n/preference.ts applies the same rule in the browser.
/// </summary>
/// <remarks>
/// The preferences are, in order: the <c>language</c> query parameter, the cookie with the user's last selection, and
/// the <c>Accept-Language</c> header. The first available language is used. If none is available, English is used.
/// </remarks>
public static class RequestLanguage
{
    /// <summary>The cookie in which the pages and the console remember the selected language.</summary>
    public const string CookieName = "actors-language";

    /// <summary>The value of the Vary header for a response that depends on the language.</summary>
    public const string VaryHeaders = "Accept-Language, Cookie";

    private const int MaxPreferences = 20;

    /// <summary>Returns the language of a public page or document, which is one that the organisation offers.</summary>
    public static Language GetPublicLanguage(this HttpContext http)
    {
        var organisation = http.RequestServices.GetRequiredService<OrganisationProvider>().Current;
        var preferred = http.GetPreferredLanguageTags();
        return preferred.IsEmpty
            ? organisation.DefaultLanguage
            : organisation.FindLanguage(preferred) ?? organisation.FallbackLanguage;
    }

    /// <summary>Returns the language that staff requested, or the default language if there is none.</summary>
    /// <param name="area">
    /// The part of the console that must be translated, such as <c>console/print</c>, or null for none.
    /// </param>
    public static Language GetLanguage(this HttpContext http, string? area)
    {
        if (http.FindRequestedLanguage(area) is { } requested)
        {
            return requested;
        }

        var organisation = http.RequestServices.GetRequiredService<OrganisationProvider>().Current;
        return Languages.Choose([organisation.DefaultLanguage.Code], area);
    }

    /// <summary>Returns the requested language, or English if there is none, as API clients expect.</summary>
    /// <param name="area">
    /// The part of the console that must be translated, such as <c>console/print</c>, or null for none.
    /// </param>
    public static Language GetApiLanguage(this HttpContext http, string? area) =>
        http.FindRequestedLanguage(area) ?? Language.English;

    /// <summary>Like <see cref="GetApiLanguage"/>, for a response with texts that the console also shows.</summary>
    public static Language GetStaffApiLanguage(this HttpContext http) => http.GetApiLanguage(area: "console");

    /// <summary>Returns the requested language, or null if the request states no preference.</summary>
    /// <param name="area">
    /// The part of the console that must be translated, such as <c>console/print</c>, or null for none.
    /// </param>
    internal static Language? FindRequestedLanguage(this HttpContext http, string? area)
    {
        var preferred = http.GetPreferredLanguageTags();
        return preferred.IsEmpty ? null : Languages.Choose(preferred, area);
    }

    /// <summary>Returns whether the visitor has selected a language, apart from the browser's settings.</summary>
    public static bool HasSelectedLanguage(this HttpContext http) =>
        http.Request.Query.ContainsKey("language") || http.Request.Cookies.ContainsKey(CookieName);

    /// <summary>Returns the request's preferred languages as BCP 47 tags, the most preferred first.</summary>
    public static ImmutableArray<string> GetPreferredLanguageTags(this HttpContext http)
    {
        var request = http.Request;
        var accepted = StringWithQualityHeaderValue.TryParseList(request.Headers.AcceptLanguage, out var parsed)
            ? parsed
            : [];
        string?[] tags =
        [
            request.Query["language"].FirstOrDefault(),
            request.Cookies[CookieName],
            .. accepted
                .Where(language => language.Quality is not 0)
                .OrderByDescending(language => language.Quality ?? 1)
                .Select(language => language.Value.ToString()),
        ];

        // Some HTTP libraries send "Accept-Language: *" by default, which is not a preference.
        return [.. tags.OfType<string>().Where(tag => tag is not ("" or "*")).Take(MaxPreferences)];
    }
}
