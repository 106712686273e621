namespace Actors.Tallying.Sources;

/// <summary>Everything that an import needs to know about a campaign.</summary>
/// <param name="Tickets">All certificates, including revoked, erased and deleted ones.</param>
/// <param name="Baselines">The result of <see cref="ImportBaselineStore.ListAsync"/>.</param>
public sealed record EventTickets(
    CertificateSecret Secret,
    EntryRulesHistory Rules,
    IReadOnlyList<Holder> Tickets,
    IReadOnlyDictionary<Guid, string> Baselines
)
{
    /// <summary>The certificates with passages. They matter only if a lower quantity cancels tickets.</summary>
    public IReadOnlySet<Guid> Used { get; init; } = ImmutableHashSet<Guid>.Empty;

    /// <summary>Whether the plan may show the tickets' current values.</summary>
    public bool MayBeShown { get; init; } = true;
}
