using Microsoft.Net.Http.Headers;

namespace Actors.Api.Pages;

/// <summary>Negotiates the language of a page.</summary>
internal static class Languages
{
    /// <summary>Returns the best supported language of an Accept-Language header. The fallback is French.</summary>
    public static string Choose(string? acceptLanguage, bool withRussian = false)
    {
        var accepted = StringWithQualityHeaderValue.TryParseList([acceptLanguage ?? ""], out var parsed) ? parsed : [];
        return accepted
            .Where(language => language.Quality is not 0)
            .OrderByDescending(language => language.Quality ?? 1)
            .Select(language => language.Value.ToString().Split('-')[0].ToLowerInvariant())
            .FirstOrDefault(language => language is "fr" or "en" || (withRussian && language is "ru"))
            ?? "fr";
    }
}
