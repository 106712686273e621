using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The rows of the export of check-ins and check-outs, starting with the header.</summary>
internal sealed class StayTable(
    AttendanceStore store,
    EntryRules rules,
    IReadOnlyDictionary<Guid, EventSession> sessions,
    Language language,
    DateTimeOffset now
)
{
    private const int AttendeesPerRead = 200;

    private readonly TimeZoneInfo _timeZone = TimeZones.Find(rules.Event.TimeZone);

    public async IAsyncEnumerable<object?[]> ReadAsync(
        string slug,
        IEnumerable<Guid> certificates,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        yield return
        [
            language.Translate(AttendanceHeaders.Name),
            language.L("Email"),
            language.L("Ticket number"),
            language.L("Ticket type"),
            language.L("Zone"),
            language.TranslatePlain(Translatable("Check-in ({timeZone})", _timeZone.Id)),
            language.TranslatePlain(Translatable("Check-out ({timeZone})", _timeZone.Id)),
            language.L("Time inside"),
            "uuid",
            .. SelectSessionColumns(language.L("Session")),
            language.Translate(AttendanceHeaders.Status),
        ];
        foreach (var ids in certificates.Chunk(AttendeesPerRead))
        {
            var found = await store.FindAsync(slug, ids, cancellationToken);
            var ordered = found.OrderBy(attendee => Array.IndexOf(ids, attendee.Certificate.Id));
            foreach (var row in ordered.SelectMany(attendee => AttendeeStay.List(attendee, now), CreateRow))
            {
                yield return row;
            }
        }
    }

    private object?[] CreateRow(Attendee attendee, AttendeeStay stay) =>
        [
            attendee.Certificate.ReadHolder() is { HasName: true } holder ? holder.Name.Full : null,
            attendee.Certificate.Email,
            attendee.Certificate.Reference,
            attendee.Certificate.Type is { } type ? AdmissionTexts.GetTypeName(rules, type) : null,
            AdmissionTexts.GetZoneName(language, rules, stay.Zone),
            stay.Entry is { } entry ? _timeZone.ToLocalTime(entry) : null,
            stay.Exit is { } exit ? _timeZone.ToLocalTime(exit) : null,
            stay.Exit - stay.Entry is { } time ? $"{(int)time.TotalHours}:{time.Minutes:00}:{time.Seconds:00}" : null,
            attendee.Certificate.Id,
            .. SelectSessionColumns(FormatSession(attendee.Certificate)),
            GetStatus(stay),
        ];

    /// <summary>No one checks out of a head count, so its lack of an exit says nothing.</summary>
    private string GetStatus(AttendeeStay stay) =>
        stay.Exit is null && rules.FindZone(stay.Zone) is { HeadCount: true }
            ? language.P("attendee status", "Counted")
            : AttendanceLabels.GetStatusLabel(stay.Presence, language);

    private string?[] SelectSessionColumns(string? column) => rules.Event.HasSessions ? [column] : [];

    private string? FormatSession(CertificateInfo ticket) =>
        ticket.SessionId is { } id && sessions.TryGetValue(id, out var session)
            ? SessionTexts.FormatCell(session, _timeZone)
            : null;
}
