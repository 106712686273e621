namespace Actors.Tallying;

/// <summary>The holder of a certificate.</summary>
/// <param name="Rows">The log's rows of this certificate and of those that it replaces, the oldest first.</param>
internal sealed record Attendee(CertificateInfo Certificate, IReadOnlyList<TallyRow> Rows)
{
    public const string NameField = "name";
    public const string EmailField = "email";
    public const string ReferenceField = "reference";

    /// <summary>With the name's key it fits into an entry of a PostgreSQL index.</summary>
    private const int MaxSearchLength = 600;

    // as splitData on the reader's page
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

    public string Name => NameOf(Certificate.Id, Certificate.Data);

    public string? Email => Find(Certificate.Metadata, EmailField);

    public string? Reference => Find(Certificate.Metadata, ReferenceField);

    /// <summary>The keys of all values, as far as there is room.</summary>
    public string SearchKey =>
        new[] { Name, Email, Reference }
            .Concat(Certificate.Data.Concat(Certificate.Metadata).Select(pair => pair.Value))
            .OfType<string>()
            .Select(text => ColumnText.Cut(NameKey.Of(text)))
            .Distinct()
            .Aggregate((keys, key) => keys.Length + key.Length < MaxSearchLength ? $"{keys} {key}" : keys);

    /// <summary>expected, inside, left or revoked.</summary>
    public string Status =>
        Certificate.Revoked ? "revoked"
        : Visit.First is not null ? "inside"
        : FirstEntry is null ? "expected"
        : "left";

    /// <summary>The entry of the first stay. A visit remembers only the last few stays, so it is read before it drops one.</summary>
    public FirstScan? FirstEntry =>
        Rows.Where(row => row.Visit is not null)
            .GroupBy(row => row.Certificate, row => row.Visit!)
            .Select(visits => visits.FirstOrDefault(visit => visit.Closed.Count == VisitState.MaxPast) ?? visits.Last())
            .Select(visit => visit.Closed.FirstOrDefault()?.First ?? visit.First)
            .MinBy(first => first?.Time);

    public string? FirstGate => RowOf(FirstEntry?.EventId)?.Scan.Gate;

    /// <summary>The one scan that an undo has an effect on: the entry of somebody inside, else the last exit.</summary>
    public Scan? Undoable => RowOf(Visit.First?.EventId ?? Visit.Closed.LastOrDefault()?.ClosedBy)?.Scan;

    /// <summary>The entry of a stay that is still open on a replaced certificate.</summary>
    public TallyRow? EntryByEarlierCode =>
        Visits
            .Select(visit => RowOf(visit.First?.EventId))
            .OfType<TallyRow>()
            .FirstOrDefault(row => row.Certificate != Certificate.Id);

    /// <summary>The state of each of the person's codes, the newest last.</summary>
    private IEnumerable<VisitState> Visits =>
        Rows.Where(row => row.Visit is not null).GroupBy(row => row.Certificate, (_, rows) => rows.Last().Visit!);

    private VisitState Visit =>
        Visits.LastOrDefault(visit => visit is not { First: null, Closed: [] }) ?? new VisitState();

    /// <summary>The entries that were moved to a new code.</summary>
    public HashSet<Guid> MovedEvents() => [.. RelatedTo(TallyEventType.Seen)];

    /// <summary>Without one that counts all the same: a reader's undo of an entry has no effect after an exit.</summary>
    public HashSet<Guid> UndoneEvents() =>
        [.. RelatedTo(TallyEventType.Undo).Except([.. MovedEvents(), Undoable?.EventId ?? Guid.Empty])];

    /// <param name="lateAfter">A duplicate received this long after it was made counts as made offline.</param>
    public IEnumerable<ConflictInfo> OpenConflicts(TimeSpan lateAfter)
    {
        var byRelated = Rows.ToLookup(row => row.Scan.RelatedEventId);
        return Rows.Where(row => row.Answer.Outcome == ScanOutcome.Duplicate)
            .Where(row =>
                row.Answer.Displaced is not null || row.Scan.Offline || row.Scan.ReceivedAt - row.Scan.Time > lateAfter
            )
            .Select(row => Conflicts.Describe(row, byRelated))
            .OfType<ConflictInfo>()
            .Where(conflict => conflict.ResolvedAt is null)
            .DistinctBy(conflict => conflict.Later.EventId);
    }

    /// <summary>From the usual fields, else the first one, else the beginning of the uuid.</summary>
    public static string NameOf(Guid certificate, ImmutableArray<TextPair> data)
    {
        data = data.RemoveAll(pair => string.IsNullOrWhiteSpace(pair.Value));
        var (given, family) = (Find(data, s_givenNames), Find(data, s_names));
        return (given ?? family) is null
            ? data.FirstOrDefault()?.Value ?? new Masked(certificate).ToString()
            : $"{given} {family}".Trim();
    }

    private static string? Find(ImmutableArray<TextPair> pairs, params string[] keys) =>
        keys.Select(key =>
                pairs.FirstOrDefault(pair => key.Equals(pair.Key.Trim(), StringComparison.OrdinalIgnoreCase))?.Value
            )
            .FirstOrDefault(value => value is not null);

    private IEnumerable<Guid> RelatedTo(TallyEventType type) =>
        Rows.Where(row => row.Scan.Type == type).Select(row => row.Scan.RelatedEventId).OfType<Guid>();

    private TallyRow? RowOf(Guid? eventId) => Rows.FirstOrDefault(row => row.Scan.EventId == eventId);
}
