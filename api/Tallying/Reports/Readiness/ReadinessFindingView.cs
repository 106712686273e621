namespace Actors.Api.Tallying.Reports;

/// <summary>Something that will go wrong at the door unless staff act.</summary>
/// <param name="Id">Pass it as <c>finding</c> to the list of certificates, to get the tickets concerned.</param>
/// <param name="Code">The kind of finding, such as <c>type_outside_event</c>.</param>
/// <param name="Message">What will go wrong, and why.</param>
/// <param name="Tickets">The number of tickets concerned, or null.</param>
/// <param name="Zone">The ID of the zone concerned, or null.</param>
/// <param name="Remedy">What to do.</param>
/// <param name="RemedyUrl">The console page on which to do it.</param>
/// <param name="Dismissed">Whether staff have accepted the finding with its current facts.</param>
/// <param name="Fingerprint">An opaque value that changes with the facts. A dismissal needs it.</param>
public sealed record ReadinessFindingView(
    string Id,
    string Code,
    string Message,
    int? Tickets,
    string? Zone,
    string Remedy,
    string RemedyUrl,
    bool Dismissed,
    string Fingerprint
);
