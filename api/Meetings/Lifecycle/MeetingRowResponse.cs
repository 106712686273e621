namespace Actors.Api.Meetings;

/// <summary>A row in the list of meetings.</summary>
/// <param name="Number">The meeting's ID in console URLs.</param>
/// <param name="Id">The meeting's GUID. Keep it private.</param>
/// <param name="PublicId">The ID by which webhook events name the meeting.</param>
/// <param name="IdempotentId">The ID that the meeting's creator chose.</param>
/// <param name="Start">
/// The planned start, or else the time at which joining opens. Null if the meeting has neither.
/// </param>
/// <param name="Duration">The planned duration in minutes, rounded up, or null if it has none.</param>
/// <param name="Host">The names of its hosts, separated by commas, or null if it has none.</param>
/// <param name="HostIds">The IDs of its hosts, for the filter <c>host</c>. Empty for an earlier occurrence.</param>
/// <param name="DoubleBooked">Whether it is not over, and a host has another meeting at the same time.</param>
/// <param name="Closed">When the meeting was permanently closed, or null if it is open.</param>
/// <param name="Cancelled">Whether the meeting was closed by cancelling it.</param>
/// <param name="Participants">The current number of participants.</param>
/// <param name="Outcome">What became of the meeting, or null while it is not over.</param>
/// <param name="Occurrence">
/// Null for the meeting's current date. A date that was over when the meeting was moved has a number, from 1.
/// </param>
internal sealed record MeetingRowResponse(
    long Number,
    Guid Id,
    Guid PublicId,
    string Slug,
    string IdempotentId,
    string Name,
    DateTimeOffset Created,
    DateTimeOffset? Start,
    int? Duration,
    string? Host,
    IReadOnlyList<string> HostIds,
    bool DoubleBooked,
    DateTimeOffset? Closed,
    bool Cancelled,
    int Participants,
    MeetingOutcome? Outcome,
    int? Occurrence
)
{
    public static MeetingRowResponse From(Appointment appointment)
    {
        var meeting = appointment.Meeting;
        var hosts = HostSummary.From(appointment, others: []);
        return new(
            meeting.Number,
            meeting.Id,
            MeetingPublicId.Of(meeting.Id, meeting.Created),
            meeting.Slug,
            meeting.IdempotentId,
            meeting.Name,
            meeting.Created,
            meeting.Start,
            meeting.Occurrence is null ? meeting.Duration : GetMinutes(appointment.End - meeting.Start),
            hosts.Names,
            hosts.Ids,
            appointment.HasClash,
            meeting.Closed,
            meeting.Cancelled,
            meeting.Participants,
            meeting.Outcome,
            meeting.Occurrence
        );
    }

    private static int? GetMinutes(TimeSpan? length) =>
        length is { Ticks: > 0 } known ? (int)Math.Ceiling(known.TotalMinutes) : null;
}
