namespace Actors.Api.Tallying.Attendees;

/// <summary>What one badge shows. Missing texts are empty strings.</summary>
/// <param name="Headline">The given name, or the whole name if it cannot be split in this order.</param>
/// <param name="Surname">The rest of the name.</param>
/// <param name="Category">The text in the coloured band: the ticket type, or the attendee's own category.</param>
/// <param name="Colour">The colour of the band, in the form <c>#rrggbb</c>.</param>
/// <param name="Code">The short code.</param>
public sealed record BadgeContent(
    string Headline,
    string Surname,
    string LatinName,
    string Company,
    string Category,
    string Dates,
    string Colour,
    string Code,
    string QrText
);

/// <summary>What all badges of an event show at the top.</summary>
/// <param name="Organisation">The organisation's name, or an empty string if it has not been set.</param>
public sealed record BadgeHeader(string Event, string Organisation, OrganisationLogo? Logo);
