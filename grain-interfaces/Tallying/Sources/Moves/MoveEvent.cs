namespace Actors.Tallying;

/// <summary>The command to give an event new dates and times. Each flag moves something with them.</summary>
/// <param name="Schedule">The new dates, times and time zone. They may be the current ones.</param>
/// <param name="PostponedUntil">The new end of a postponed anonymisation, or null to keep it.</param>
/// <param name="PastCertificates">Whether certificates for dates on which the event took place move.</param>
/// <param name="SignUp">The new times of sign-up, or null to keep them.</param>
/// <param name="Notifies">Whether the holders and the waiting list get an email.</param>
/// <param name="Venue">A new place that shares the email about the dates, or null to keep the place.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.move-event")]
public sealed record MoveEvent(
    EventDetails Schedule,
    bool Types = true,
    bool Zones = true,
    bool Certificates = true,
    bool Readers = true,
    DateTimeOffset? PostponedUntil = null,
    bool PastCertificates = false,
    SignUpTimes? SignUp = null,
    bool Notifies = false,
    string? Venue = null
);
