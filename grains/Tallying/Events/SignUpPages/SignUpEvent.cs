namespace Actors.Tallying.Events;

/// <summary>An event whose sign-up settings have been saved.</summary>
/// <param name="Site">The base URL of links in emails, unless the installation has a public address.</param>
/// <param name="IsActive">False if the event is archived, anonymised or deleted.</param>
/// <param name="Details">Its dates, place and description, or null if none were saved.</param>
public sealed record SignUpEvent(
    string Slug,
    string Name,
    SignUpSettings Settings,
    string Site,
    bool IsActive,
    EventDetails? Details
)
{
    /// <summary>The start that the event had when the settings were saved, or null if it had no dates.</summary>
    public DateTimeOffset? EventStart { get; init; }

    public bool IsPublic => IsActive && Settings.IsPublished;

    public string GetSite(OrganisationProfile organisation) => organisation.PublicUrl ?? Site;
}
