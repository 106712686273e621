namespace Actors.Meetings;

/// <summary>Chooses the language of the pages behind a personal link.</summary>
public static class GuestLanguage
{
    /// <summary>Returns the invitation's language, or null to leave the choice to the browser.</summary>
    /// <remarks>A link also has the default language if none was chosen, so that says nothing about a guest.</remarks>
    public static Language? Find(LinkDefinition? link, OrganisationProfile organisation)
    {
        var language = organisation.FindLanguage(link?.Locale);
        return language == organisation.DefaultLanguage ? null : language;
    }

    /// <summary>Returns the path of a personal link's lobby page. The fragment keeps the key out of logs.</summary>
    public static string GetLobbyPath(Guid meeting, string key, Language? language) =>
        $"/meeting/{meeting:D}{ToQuery(language)}#link={key}";

    /// <summary>Returns the path that opens the lobby at its button for declining. It changes nothing.</summary>
    public static string GetDeclinePath(Guid meeting, string key, Language? language) =>
        $"{GetLobbyPath(meeting, key, language)}&decline";

    /// <summary>Returns the query string that opens the lobby in a language, or an empty string for none.</summary>
    public static string ToQuery(Language? language) => language is null ? "" : $"?language={language.Code}";
}
