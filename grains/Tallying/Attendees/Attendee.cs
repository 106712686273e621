namespace Actors.Tallying;

/// <summary>The holder of a certificate, with the scan history from which their attendance is derived.</summary>
/// <param name="Rows">The log rows of this certificate and of the certificates that it replaced, oldest first.</param>
public sealed record Attendee(CertificateInfo Certificate, IReadOnlyList<TallyRow> Rows)
{
    public const string NameField = "name";
    public const string EmailField = "email";
    public const string ReferenceField = "reference";

    /// <summary>The search key and the name key together must fit in a PostgreSQL index entry.</summary>
    private const int MaxSearchLength = 600;

    // Keep these lists in sync with splitData in the reader page.
    private static readonly string[] s_names =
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
    private static readonly string[] s_givenNames =
    [
        "prénom",
        "prenom",
        "first_name",
        "firstname",
        "given_name",
        "given name",
    ];

    public string Name => GetDisplayName(Certificate.Id, Certificate.Data);

    public string? Email => Find(Certificate.Metadata, EmailField);

    public string? Reference => Find(Certificate.Metadata, ReferenceField);

    /// <summary>The normalized data and metadata values, concatenated up to the length limit.</summary>
    public string SearchKey =>
        new[] { Name, Email, Reference }
            .Concat(Certificate.Data.Concat(Certificate.Metadata).Select(pair => pair.Value))
            .OfType<string>()
            .Select(text => ColumnText.Truncate(NameKey.From(text)))
            .Distinct()
            .Aggregate((keys, key) => keys.Length + key.Length < MaxSearchLength ? $"{keys} {key}" : keys);

    /// <summary>One of <c>expected</c>, <c>inside</c>, <c>left</c> and <c>revoked</c>.</summary>
    public string Status
    {
        get
        {
            if (Certificate.Revoked)
            {
                return "revoked";
            }

            if (Visit.First is not null)
            {
                return "inside";
            }

            return FirstEntry is null ? "expected" : "left";
        }
    }

    /// <summary>
    /// The check-in of the first visit. <see cref="VisitState"/> keeps only the last few visits, so this uses a state
    /// from before the oldest visit was dropped.
    /// </summary>
    public FirstScan? FirstEntry =>
        Rows.Where(row => row.Visit is not null)
            .GroupBy(row => row.Certificate, row => row.Visit!)
            .Select(visits => visits.FirstOrDefault(visit => visit.Closed.Count == VisitState.MaxPast) ?? visits.Last())
            .Select(visit => visit.Closed.FirstOrDefault()?.First ?? visit.First)
            .MinBy(first => first?.Time);

    public string? FirstGate => FindRow(FirstEntry?.EventId)?.Scan.Gate;

    /// <summary>The only scan that can be undone: the current check-in, or otherwise the last check-out.</summary>
    public Scan? UndoableScan => FindRow(Visit.First?.EventId ?? Visit.Closed.LastOrDefault()?.ClosedBy)?.Scan;

    /// <summary>The check-in of a visit that is still open on a replaced certificate, or null.</summary>
    public TallyRow? OpenEntryOnReplacedCertificate =>
        Visits
            .Select(visit => FindRow(visit.First?.EventId))
            .OfType<TallyRow>()
            .FirstOrDefault(row => row.Certificate != Certificate.Id);

    /// <summary>The latest check-in state of each of the attendee's certificates, oldest certificate first.</summary>
    private IEnumerable<VisitState> Visits =>
        Rows.Where(row => row.Visit is not null).GroupBy(row => row.Certificate, (_, rows) => rows.Last().Visit!);

    private VisitState Visit =>
        Visits.LastOrDefault(visit => visit is not { First: null, Closed: [] }) ?? new VisitState();

    /// <summary>Returns the IDs of the entries that were moved to a replacement certificate.</summary>
    public HashSet<Guid> GetMovedEventIds() => [.. GetRelatedEventIds(TallyEventType.Seen)];

    /// <summary>
    /// Returns the IDs of the undone scans. Moved entries are excluded, as is a scan that still counts because its undo
    /// had no effect. For example, undoing an entry has no effect after an exit.
    /// </summary>
    public HashSet<Guid> GetUndoneEventIds() =>
        [
            .. GetRelatedEventIds(TallyEventType.Undo)
                .Except([.. GetMovedEventIds(), UndoableScan?.EventId ?? Guid.Empty]),
        ];

    /// <summary>Returns the attendee's unresolved conflicts.</summary>
    /// <param name="lateAfter">The upload delay above which a duplicate counts as made offline.</param>
    internal IEnumerable<ConflictInfo> GetOpenConflicts(TimeSpan lateAfter)
    {
        var byRelated = Rows.ToLookup(row => row.Scan.RelatedEventId);
        return Rows.Where(row => row.Decision.Outcome == ScanOutcome.Duplicate)
            .Where(row =>
                row.Decision.Displaced is not null
                || row.Scan.Offline
                || row.Scan.ReceivedAt - row.Scan.Time > lateAfter
            )
            .Select(row => Conflicts.Describe(row, byRelated))
            .OfType<ConflictInfo>()
            .Where(conflict => conflict.ResolvedAt is null)
            .DistinctBy(conflict => conflict.Later.EventId);
    }

    /// <summary>
    /// Builds a display name from the well-known name fields. Falls back to the first value, then to the masked UUID.
    /// </summary>
    internal static string GetDisplayName(Guid certificate, ImmutableArray<TextPair> data)
    {
        data = data.RemoveAll(pair => string.IsNullOrWhiteSpace(pair.Value));
        var given = Find(data, s_givenNames);
        var family = Find(data, s_names);
        if (given is null && family is null)
        {
            return data.FirstOrDefault()?.Value ?? new MaskedUuid(certificate).ToString();
        }

        return $"{given} {family}".Trim();
    }

    private static string? Find(ImmutableArray<TextPair> pairs, params string[] keys) =>
        keys.Select(key =>
                pairs.FirstOrDefault(pair => key.Equals(pair.Key.Trim(), StringComparison.OrdinalIgnoreCase))?.Value
            )
            .FirstOrDefault(value => value is not null);

    private IEnumerable<Guid> GetRelatedEventIds(TallyEventType type) =>
        Rows.Where(row => row.Scan.Type == type).Select(row => row.Scan.RelatedEventId).OfType<Guid>();

    private TallyRow? FindRow(Guid? eventId) => Rows.FirstOrDefault(row => row.Scan.EventId == eventId);
}
