using Actors.Privacy;

namespace Actors.Api.Tallying.Privacy;

/// <summary>Lets the organisers of a campaign erase one of its attendees.</summary>
internal sealed class AttendeeErasureService(AttendeeErasures erasures, CampaignActions actions)
{
    /// <summary>Stores the request, which a silo carries out within seconds. It is idempotent.</summary>
    public Task<AttendeeErasureStatus> EraseAttendeeAsync(Caller caller, string slug, string uuid) =>
        actions.RunAsync(caller, TallyAudit.EraseAttendee, slug, Needs.Admin | Needs.AnyState, uuid, async _ =>
        {
            var erasure = await erasures.RequestAsync(slug, ParseUuid(uuid), CancellationToken.None);
            return ToStatus(erasure ?? throw new ProblemException(TallyProblems.CertificateUnknown));
        });

    /// <returns>Null if no erasure has been requested.</returns>
    public async Task<AttendeeErasureStatus?> FindErasureAsync(
        Caller caller,
        string slug,
        string uuid,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Admin);
        var erasure = await erasures.FindAsync(slug, ParseUuid(uuid), cancellationToken);
        return erasure is null ? null : ToStatus(erasure);
    }

    private static Guid ParseUuid(string uuid) =>
        Uuids.TryParse(uuid, out var id) ? id : throw new ProblemException(TallyProblems.CertificateUnknown);

    private static AttendeeErasureStatus ToStatus(Erasure erasure) => new(erasure.RequestedAt, erasure.CompletedAt);
}
