namespace Actors.Tallying.Sources;

/// <summary>Everything that an import needs to know about a campaign.</summary>
/// <param name="Tickets">The certificates in the order of their last changes, even revoked and erased ones.</param>
/// <param name="Baselines">The JSON that <see cref="ImportBaselineStore"/> has for each, in UTF-8.</param>
public sealed record EventTickets(
    CertificateSecret Secret,
    EntryRulesHistory Rules,
    IReadOnlyList<CertificateInfo> Tickets,
    IReadOnlyDictionary<Guid, byte[]> Baselines
)
{
    /// <summary>Null if <see cref="Tickets"/> is complete. Otherwise, it has only what was looked up.</summary>
    public TicketLookups? Lookups { get; init; }

    /// <summary>The counts that include the tickets that are not loaded, or null.</summary>
    public TicketTotals? Totals { get; init; }

    /// <summary>How many of the attendees whom the file lacks the plan lists, or null for all.</summary>
    public int? MaxMissing { get; init; }

    /// <summary>Whether the campaign is known to have no tickets.</summary>
    public bool IsEmpty => Tickets.Count == 0 && Lookups is null;

    /// <summary>The certificates that readers added, and the replacements of those that were lost.</summary>
    public IReadOnlySet<Guid> WalkIns { get; init; } = ImmutableHashSet<Guid>.Empty;

    /// <summary>The certificates with passages. They matter only if tickets are spare or change sessions.</summary>
    public IReadOnlySet<Guid> Used { get; init; } = ImmutableHashSet<Guid>.Empty;

    /// <summary>The places that sign-ups and tickets without a session take, in the sessions that the file adds to.</summary>
    public IReadOnlyDictionary<Guid, int> OtherPlaces { get; init; } = ImmutableDictionary<Guid, int>.Empty;

    public IReadOnlyDictionary<Guid, EventSession> Sessions { get; init; } =
        ImmutableDictionary<Guid, EventSession>.Empty;

    /// <summary>The answers from sign-up, by booking. Only the description of a row's changes uses them.</summary>
    public IReadOnlyDictionary<Guid, ImmutableArray<TextPair>> SignUpAnswers { get; init; } =
        ImmutableDictionary<Guid, ImmutableArray<TextPair>>.Empty;

    /// <summary>The time that tells which sessions are over.</summary>
    public DateTimeOffset Now { get; init; }

    /// <summary>Whether the plan may show the tickets' current values.</summary>
    public bool MayBeShown { get; init; } = true;
}
