using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The rows of the export of check-ins and check-outs, starting with the header.</summary>
internal sealed class StayTable(
    AttendanceStore store,
    TicketStore tickets,
    EntryRules rules,
    RegisterReader registers,
    Language language,
    DateTimeOffset now
)
{
    private const int AttendeesPerRead = 200;

    private readonly TimeZoneInfo _timeZone = TimeZones.Find(rules.Event.TimeZone);

    public async IAsyncEnumerable<object?[]> ReadAsync(
        string slug,
        IEnumerable<Guid> attendees,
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
        var dates = await registers.LoadRulesAsync(slug, rules, Register.AllDays, cancellationToken);
        foreach (var ids in attendees.Chunk(AttendeesPerRead))
        {
            var found = await store.FindAsync(slug, ids, cancellationToken);
            var ordered = found.OrderBy(attendee => Array.IndexOf(ids, attendee.Certificate.Id));
            foreach (var attendee in ordered)
            {
                var ticket = attendee.Certificate;
                var stays = AttendeeStay.List(attendee, now).ToList();
                var certificates = stays.Exists(stay => stay.ShownCertificate is not null)
                    ? await tickets.ListCertificatesAsync(ticket.TicketId, cancellationToken)
                    : [];
                foreach (var stay in stays)
                {
                    var holder = stay.ShownCertificate is { } shown ? FindHolder(certificates, shown) : ticket;
                    var date = dates.GetDate(
                        stay.Entry ?? stay.Exit!.Value,
                        (holder ?? ticket).SessionId,
                        stay.SessionId
                    );
                    yield return CreateRow(attendee, holder, stay, date.Session);
                }
            }
        }
    }

    /// <summary>Returns the last certificate of the person who showed one, because it has their current name.</summary>
    private static CertificateInfo? FindHolder(ImmutableArray<CertificateInfo> certificates, Guid shown)
    {
        var holderId = certificates.FirstOrDefault(certificate => certificate.Id == shown)?.HolderId;
        return certificates.LastOrDefault(certificate => certificate.HolderId == holderId);
    }

    private object?[] CreateRow(Attendee attendee, CertificateInfo? holder, AttendeeStay stay, EventSession? session) =>
        [
            holder?.ReadHolder() is { HasName: true } person ? person.Name.Full : null,
            holder?.Email,
            attendee.Certificate.Reference,
            attendee.Certificate.Type is { } type ? AdmissionTexts.GetTypeName(rules, type) : null,
            AdmissionTexts.GetZoneName(language, rules, stay.Zone),
            stay.Entry is { } entry ? _timeZone.ToLocalTime(entry) : null,
            stay.Exit is { } exit ? _timeZone.ToLocalTime(exit) : null,
            stay.Exit - stay.Entry is { } time ? $"{(int)time.TotalHours}:{time.Minutes:00}:{time.Seconds:00}" : null,
            attendee.Certificate.Id,
            .. SelectSessionColumns(session is null ? null : SessionTexts.FormatCell(session, _timeZone)),
            GetStatus(stay),
        ];

    /// <summary>No one checks out of a head count, so its lack of an exit says nothing.</summary>
    private string GetStatus(AttendeeStay stay) =>
        stay.Exit is null && rules.FindZone(stay.Zone) is { HeadCount: true }
            ? language.P("attendee status", "Counted")
            : AttendanceLabels.GetStatusLabel(stay.Presence, language);

    private string?[] SelectSessionColumns(string? column) => rules.Event.HasSessions ? [column] : [];
}
