namespace Actors.Api.Meetings;

/// <summary>A meeting whose guests are waiting for a host.</summary>
/// <param name="Number">The meeting's ID in console URLs.</param>
/// <param name="Since">When the first of these guests arrived.</param>
/// <param name="GuestNames">The names on the links of up to 20 guests who are on the meeting page.</param>
internal sealed record WaitingMeeting(
    Guid Id,
    long Number,
    string Name,
    DateTimeOffset? Start,
    DateTimeOffset Since,
    IReadOnlyList<string> GuestNames
)
{
    public static WaitingMeeting From(ListedMeeting meeting, IReadOnlyList<WaitingGuest> guests) =>
        new(
            meeting.Id,
            meeting.Number,
            meeting.Name,
            meeting.Start,
            guests.Min(guest => guest.Since),
            [.. guests.Select(guest => guest.Name).OfType<string>().Distinct(StringComparer.Ordinal)]
        );
}
