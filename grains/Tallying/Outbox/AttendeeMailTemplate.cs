namespace Actors.Tallying.Outbox;

/// <summary>The subject and text of a campaign's ticket emails, or of a message.</summary>
/// <param name="Site">The base URL of the links in the email, or an empty string to use the public address.</param>
/// <param name="Language">The language of the rest of the email, or null for the default language.</param>
public sealed record AttendeeMailTemplate(
    string Campaign,
    string Subject,
    string Text,
    string Site,
    string? Language = null
)
{
    /// <summary>The language in which staff wrote the text, or null if it is that of the rest of the email.</summary>
    public string? WordingLanguage { get; init; }

    /// <summary>Prefers the configured address, because the template's came from a request's Host header.</summary>
    public string GetSite(OrganisationProfile organisation) => organisation.PublicUrl ?? Site;
}
