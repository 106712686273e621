namespace Actors.Tallying;

/// <summary>What an organiser decides about an event's public page. By default, there is none.</summary>
/// <param name="IsListed">Whether the public home page lists the event while it is published.</param>
/// <param name="Limit">The number of places, or null for no limit. Tickets from all sources count.</param>
/// <param name="MaxPlaces">The most places in one sign-up.</param>
/// <param name="OpensAt">Null opens sign-up at once.</param>
/// <param name="ClosesAt">Sign-up closes at this time, and at the latest when the event ends.</param>
/// <param name="OfferHours">How long a place is offered. Shortly before the event, offers are shorter.</param>
/// <param name="AllowsCertificates">Whether attendees can download a certificate of attendance.</param>
/// <param name="MaxUpcomingPlaces">The most upcoming places of one address, or null for the default.</param>
/// <param name="SendsReminder">Whether holders get an email the day before, while the page is published.</param>
/// <param name="CertificateMinDates">How many dates a person needs for a certificate of attendance.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-settings")]
public sealed record SignUpSettings(
    bool IsPublished = false,
    bool IsListed = false,
    int? Limit = null,
    int MaxPlaces = 4,
    DateTimeOffset? OpensAt = null,
    DateTimeOffset? ClosesAt = null,
    bool HasWaitingList = true,
    int OfferHours = 24,
    bool AllowsCertificates = false,
    int? MaxUpcomingPlaces = null,
    bool SendsReminder = false,
    int CertificateMinDates = 1
)
{
    // By default, a whole party can book a few dates, but cannot take a place in every session of a series.
    private const int DefaultUpcomingSessions = 3;

    /// <summary>The ticket types on the form. If there are none, tickets get no type.</summary>
    [Id(0)]
    public ImmutableArray<SignUpType> Types { get; init; } = [];

    [Id(1)]
    public ImmutableArray<SignUpQuestion> Questions { get; init; } = [];

    /// <summary>Returns the most upcoming places that one address can have.</summary>
    public int GetUpcomingLimit(bool hasSessions) =>
        MaxUpcomingPlaces ?? (hasSessions ? DefaultUpcomingSessions * MaxPlaces : MaxPlaces);
}

/// <summary>A ticket type that the public can choose.</summary>
/// <param name="Limit">The number of places of this type, or null if only the event's limit applies.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-type")]
public sealed record SignUpType(string Id, int? Limit = null);
