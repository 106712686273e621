namespace Actors.Tallying.Sources;

/// <summary>Derives UUIDs from the identities of rows. Later imports rely on them, so they must not change.</summary>
/// <remarks>
/// The UUID is derived with the campaign's secret, which readers do not have. They cannot test guesses of a barcode
/// against it.
/// </remarks>
internal sealed class DerivedIds(TicketIndex tickets, CertificateSecret secret)
{
    /// <summary>Bounds the search for a free UUID if many bookings have a name such as "Guest".</summary>
    private const int MaxIdsPerName = 10;

    public static Guid Derive(CertificateSecret secret, string identity, int attempt) =>
        secret.GetAttendeeId($"{attempt}:{identity}");

    /// <summary>Returns the certificates that were created for equal rows.</summary>
    public IEnumerable<CertificateInfo> ListOccurrences(string identity) =>
        Enumerable
            .Range(0, int.MaxValue)
            .Select(occurrence => PlannedRow.AddOccurrence(identity, occurrence))
            .TakeWhile(numbered => tickets.Find(DeriveId(numbered, attempt: 0)) is not null)
            .Select(numbered => tickets.Find(List(numbered).First()))
            .OfType<CertificateInfo>();

    /// <summary>
    /// Prefers UUIDs that do not depend on the booking reference. After an erasure, only the UUID recognises the
    /// attendee, and the next file may lack that column.
    /// </summary>
    public IEnumerable<Guid> List(PlannedRow row) =>
        row.IsNamedInBooking ? ListForName(row).Concat(List(row.Identity)) : List(row.Identity);

    /// <summary>Returns the UUID for a row that adds a ticket to a booking, and may equal its earlier rows.</summary>
    /// <param name="file">The result of <see cref="ImportBaselines.HashFile"/>.</param>
    public Guid GetForAddition(string file, PlannedRow row) => List($"addition\n\n{file}\n{row.Position}").First();

    private IEnumerable<Guid> ListForName(PlannedRow row) =>
        Enumerable
            .Range(0, MaxIdsPerName)
            .Select(occurrence =>
                List(PlannedRow.AddOccurrence(row.Incoming.AddSession(row.Key.Identity), occurrence)).First()
            )
            .Where(id => tickets.Find(id) is not { } ticket || ticket.Booking?.Id == row.Booking?.Id);

    /// <summary>Skips deleted certificates: their attendees get new codes and the old ones stay refused.</summary>
    private IEnumerable<Guid> List(string identity)
    {
        for (var attempt = 0; attempt < int.MaxValue; attempt++)
        {
            var id = DeriveId(identity, attempt);
            if (tickets.Find(id) is not { Deleted: true })
            {
                yield return id;
            }
        }
    }

    private Guid DeriveId(string identity, int attempt) => Derive(secret, identity, attempt);

    /// <summary>Returns the certificate that has the row's preferred UUID, or null.</summary>
    public CertificateInfo? FindCreatedFor(PlannedRow row) => tickets.Find(List(row).First());
}
