namespace Actors.Api.Meetings;

/// <summary>Says what becomes of the meetings that a colleague hosts.</summary>
internal sealed class HostDeparture(AppointmentStore appointments, TimeProvider time) : IDepartureContributor
{
    public async Task<IReadOnlyList<DepartureEffect>> ListEffectsAsync(
        StaffAccount account,
        CancellationToken cancellationToken
    )
    {
        var ahead = new TimeWindow(time.GetUtcNow(), DateTimeOffset.MaxValue);
        var hosted = await appointments.ListOpenAsync([account.Id], ahead, cancellationToken);
        if (hosted.Count == 0)
        {
            return [];
        }

        var meetings = TranslatablePlural(
            "{count} coming meeting that they host. Hand it over to a colleague.",
            "{count} coming meetings that they host. Hand them over to a colleague.",
            hosted.Count
        );
        return
        [
            new(Translatable("Their links as a host, and the shared host links of their meetings."), Ends: true),
            new(meetings, Ends: false) { Href = "/console/meetings" },
        ];
    }
}
