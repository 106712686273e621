namespace Actors.Tallying.Sources;

/// <summary>The existing certificates that rows can be matched to.</summary>
internal sealed class TicketIndex
{
    private readonly TicketChains _chains;
    private readonly Dictionary<Guid, (CertificateInfo Ticket, PersonKey Key)> _byId;
    private readonly TicketLookups? _lookups;

    /// <param name="rowKeys">The keys of the file. A ticket shares an equal one, which saves memory.</param>
    public TicketIndex(EventTickets known, ImportBaselines baselines, HashSet<PersonKey> rowKeys)
    {
        _chains = new(known.Tickets);
        WalkIns = FindWalkIns(known, baselines);
        All = [.. known.Tickets.Where(ticket => !WalkIns.Contains(ticket.Id))];
        _byId = new(known.Tickets.Count);
        foreach (var ticket in known.Tickets)
        {
            var key = PersonKey.From(ticket);
            _byId.Add(ticket.Id, (ticket, rowKeys.TryGetValue(key, out var shared) ? shared : key));
        }

        _lookups = known.Lookups;
        MayHaveErased = _lookups is not null || known.Tickets.Any(ticket => ticket is { Erased: true, Deleted: false });
    }

    /// <summary>Creates an index that lists only some certificates, but still finds all of them by UUID.</summary>
    public TicketIndex(TicketIndex whole, IEnumerable<CertificateInfo> listed)
    {
        _chains = whole._chains;
        _byId = whole._byId;
        _lookups = whole._lookups;
        WalkIns = whole.WalkIns;
        MayHaveErased = whole.MayHaveErased;
        All = [.. listed];
    }

    /// <summary>
    /// The certificates that a row may take only by UUID. A reader chose their names and addresses, they are usually
    /// used already, and voiding the reader revokes them.
    /// </summary>
    public IReadOnlySet<Guid> WalkIns { get; }

    /// <summary>All certificates but the <see cref="WalkIns"/>.</summary>
    public IReadOnlyList<CertificateInfo> All { get; }

    /// <summary>Those of <see cref="All"/> that are not deleted, unrevoked ones first.</summary>
    public IReadOnlyList<CertificateInfo> Candidates =>
        field ??= [.. All.Where(ticket => !ticket.Deleted).OrderBy(ticket => ticket.Revoked)];

    /// <summary>The <see cref="Candidates"/> that are neither erased nor replaced.</summary>
    public IReadOnlyList<CertificateInfo> Current =>
        field ??= [.. Candidates.Where(ticket => !ticket.Erased && !IsReplaced(ticket))];

    public bool MayHaveErased { get; }

    public static bool HasBarcode(CertificateInfo? ticket) => ticket?.Barcodes is { Length: > 0 };

    public static bool HasBookingReference(CertificateInfo ticket) => ticket.Booking is { Reference: not "" };

    public CertificateInfo? Find(Guid id)
    {
        _lookups?.Certificates.Add(id);
        return WalkIns.Contains(id) ? null : _byId.GetValueOrDefault(id).Ticket;
    }

    public PersonKey GetKey(CertificateInfo ticket) => _byId[ticket.Id].Key;

    public bool IsReplaced(CertificateInfo ticket) => ListReplacements(ticket).Any();

    /// <summary>Returns the last replacement of a certificate, or the certificate itself if it has none.</summary>
    public CertificateInfo GetLatest(CertificateInfo ticket) => ListReplacements(ticket).LastOrDefault(ticket);

    /// <summary>Returns whether retention anonymised an ended ticket. An erasure on request also revokes it.</summary>
    public bool HasLapsed(CertificateInfo ticket) => GetLatest(ticket) is { Erased: true, Revoked: false };

    /// <summary>Returns the lost and transferred certificates that came before one.</summary>
    public IEnumerable<CertificateInfo> ListEarlier(Guid id) => _chains.ListEarlier(id);

    /// <summary>
    /// Returns the certificates that readers added and their replacements, except those that staff have linked to a
    /// row by a ticket number or a barcode.
    /// </summary>
    private static HashSet<Guid> FindWalkIns(EventTickets known, ImportBaselines baselines) =>
        [
            .. known
                .Tickets.Where(ticket => known.WalkIns.Contains(ticket.TicketId))
                .Where(ticket =>
                    ticket is { Reference: "", Barcodes: null } && baselines.FindIdentity(ticket.Id) is null
                )
                .Select(ticket => ticket.Id),
        ];

    private IEnumerable<CertificateInfo> ListReplacements(CertificateInfo ticket) =>
        ticket.Revoked ? _chains.ListLater(ticket).TakeWhile(later => !WalkIns.Contains(later.Id)) : [];
}
