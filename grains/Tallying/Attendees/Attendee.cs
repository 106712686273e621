namespace Actors.Tallying;

/// <summary>The holder of a certificate, with the scan history from which their attendance is derived.</summary>
/// <param name="Rows">The log rows of this certificate and of the certificates that it replaced, oldest first.</param>
public sealed record Attendee(CertificateInfo Certificate, IReadOnlyList<TallyRow> Rows)
{
    public const string NameField = "name";
    public const string EmailField = "email";
    public const string ReferenceField = "reference";

    /// <summary>
    /// The maximum length of <see cref="SearchKey"/>. The search key is stored in a PostgreSQL index together with the
    /// name, and PostgreSQL limits the size of an index row.
    /// </summary>
    private const int MaxSearchKeyLength = 600;

    // The data keys that can hold a name. Keep both lists in sync with web/src/reader/attendee-name.ts.
    private static readonly string[] s_nameKeys =
    [
        NameField,
        "nom complet",
        "full name",
        "fullname",
        "display_name",
        "nom",
        "last_name",
        "title",
        "titre",
    ];
    private static readonly string[] s_givenNameKeys =
    [
        "prénom",
        "prenom",
        "first_name",
        "firstname",
        "given_name",
        "given name",
    ];

    public string Name => GetDisplayName(Certificate.Id, Certificate.Data);

    public string? Email => FindField(Certificate.Metadata, EmailField);

    public string? Reference => FindField(Certificate.Metadata, ReferenceField);

    /// <summary>
    /// The text that attendee searches match against: the normalized data and metadata values, as many as fit in
    /// <see cref="MaxSearchKeyLength"/>.
    /// </summary>
    public string SearchKey =>
        new[] { Name, Email, Reference }
            .Concat(Certificate.Data.Concat(Certificate.Metadata).Select(pair => pair.Value))
            .OfType<string>()
            .Select(text => ColumnText.Truncate(NameKey.From(text)))
            .Distinct()
            .Aggregate((keys, key) => keys.Length + key.Length < MaxSearchKeyLength ? $"{keys} {key}" : keys);

    /// <summary>One of <c>expected</c>, <c>inside</c>, <c>left</c> and <c>revoked</c>.</summary>
    public string Status
    {
        get
        {
            if (Certificate.Revoked)
            {
                return "revoked";
            }

            if (LatestVisitState.First is not null)
            {
                return "inside";
            }

            return FirstEntry is null ? "expected" : "left";
        }
    }

    /// <summary>The attendee's very first check-in, or null if they never checked in.</summary>
    /// <remarks>
    /// <see cref="VisitState"/> keeps only the last few visits. For an attendee with more visits than that, the
    /// check-in is read from an older log row that still has the first visit.
    /// </remarks>
    public FirstScan? FirstEntry =>
        Rows.Where(row => row.Visit is not null)
            .GroupBy(row => row.Certificate, row => row.Visit!)
            .Select(visits =>
                visits.FirstOrDefault(visit => visit.Closed.Count == VisitState.MaxHistoryEntries) ?? visits.Last()
            )
            .Select(visit => visit.Closed.FirstOrDefault()?.First ?? visit.First)
            .MinBy(first => first?.Time);

    public string? FirstEntryGate => FindRow(FirstEntry?.EventId)?.Scan.Gate;

    /// <summary>
    /// The check-in if the attendee is inside, otherwise the last check-out. No other scan can be undone.
    /// </summary>
    public Scan? UndoableScan =>
        FindRow(LatestVisitState.First?.EventId ?? LatestVisitState.Closed.LastOrDefault()?.ClosedBy)?.Scan;

    /// <summary>
    /// The log row of a check-in that still has to be moved from a replaced certificate to the current one, or null.
    /// </summary>
    public TallyRow? OpenEntryOnReplacedCertificate =>
        VisitStatesPerCertificate
            .Select(visit => FindRow(visit.First?.EventId))
            .OfType<TallyRow>()
            .FirstOrDefault(row => row.Certificate != Certificate.Id);

    /// <summary>The latest check-in state of each of the attendee's certificates, oldest certificate first.</summary>
    private IEnumerable<VisitState> VisitStatesPerCertificate =>
        Rows.Where(row => row.Visit is not null).GroupBy(row => row.Certificate, (_, rows) => rows.Last().Visit!);

    private VisitState LatestVisitState =>
        VisitStatesPerCertificate.LastOrDefault(visit => visit is not { First: null, Closed: [] }) ?? new VisitState();

    /// <summary>
    /// Returns the IDs of the entry scans that were copied from a lost certificate to its replacement.
    /// </summary>
    public HashSet<Guid> GetMovedEventIds() => [.. GetIdsReferencedBy(TallyEventType.Seen)];

    /// <summary>Returns the IDs of the scans that were undone.</summary>
    /// <remarks>
    /// The result omits two kinds of scan. A check-in that was moved to a replacement certificate was undone only as
    /// part of the move. A scan that is still the current check-in or check-out was not affected by its undo.
    /// </remarks>
    public HashSet<Guid> GetUndoneEventIds() =>
        [
            .. GetIdsReferencedBy(TallyEventType.Undo)
                .Except([.. GetMovedEventIds(), UndoableScan?.EventId ?? Guid.Empty]),
        ];

    /// <summary>Returns the attendee's unresolved conflicts.</summary>
    /// <param name="lateAfter">
    /// A duplicate scan that reached the API more than this long after it was made is assumed to have admitted the
    /// attendee offline, so it counts as a conflict.
    /// </param>
    internal IEnumerable<ConflictInfo> GetOpenConflicts(TimeSpan lateAfter)
    {
        var byRelated = Rows.ToLookup(row => row.Scan.RelatedEventId);
        return Rows.Where(row => row.Decision.Outcome == ScanOutcome.Duplicate)
            .Where(row =>
                row.Decision.Displaced is not null
                || row.Scan.Offline
                || row.Scan.ReceivedAt - row.Scan.Time > lateAfter
            )
            .Select(row => Conflicts.FromDuplicate(row, byRelated))
            .OfType<ConflictInfo>()
            .Where(conflict => conflict.ResolvedAt is null)
            .DistinctBy(conflict => conflict.Later.EventId);
    }

    /// <summary>
    /// Builds a display name from data fields such as <c>name</c> and <c>first_name</c>. Without such fields, returns
    /// the first data value or, if there is none, the masked UUID.
    /// </summary>
    internal static string GetDisplayName(Guid certificate, ImmutableArray<TextPair> data)
    {
        data = data.RemoveAll(pair => string.IsNullOrWhiteSpace(pair.Value));
        var given = FindField(data, s_givenNameKeys);
        var family = FindField(data, s_nameKeys);
        if (given is null && family is null)
        {
            return data.FirstOrDefault()?.Value ?? new MaskedUuid(certificate).ToString();
        }

        return $"{given} {family}".Trim();
    }

    private static string? FindField(ImmutableArray<TextPair> pairs, params string[] keys) =>
        keys.Select(key =>
                pairs.FirstOrDefault(pair => key.Equals(pair.Key.Trim(), StringComparison.OrdinalIgnoreCase))?.Value
            )
            .FirstOrDefault(value => value is not null);

    /// <summary>
    /// Returns the IDs that events of the given type refer to. For example, for <c>Undo</c>, returns the IDs of the
    /// scans that the undo events target.
    /// </summary>
    private IEnumerable<Guid> GetIdsReferencedBy(TallyEventType type) =>
        Rows.Where(row => row.Scan.Type == type).Select(row => row.Scan.RelatedEventId).OfType<Guid>();

    private TallyRow? FindRow(Guid? eventId) => Rows.FirstOrDefault(row => row.Scan.EventId == eventId);
}
