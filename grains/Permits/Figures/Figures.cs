using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>The figures of one period, for one department or the whole office.</summary>
/// <param name="From">The first day.</param>
/// <param name="To">The last day or, while the period runs, today.</param>
public sealed record Figures(DateOnly From, DateOnly To)
{
    /// <summary>The dossiers that were submitted in the period.</summary>
    public long Submitted { get; init; }

    /// <summary>The dossiers that were accepted, refused or dismissed in the period.</summary>
    public long Decided => Accepted + Refused + Dismissed;

    public long Accepted { get; init; }

    public long Refused { get; init; }

    public long Dismissed { get; init; }

    /// <summary>The dossiers that were submitted and undecided at the end of the period.</summary>
    public long Backlog => BacklogByAge.Sum();

    /// <summary>The backlog that was up to 7, 8 to 30, 31 to 90, and over 90 days old on the last day.</summary>
    public ImmutableArray<long> BacklogByAge { get; init; } = [0, 0, 0, 0];

    /// <summary>The median days from submission to decision, to a tenth, or null without a known delay.</summary>
    public double? MedianDays { get; init; }

    /// <summary>The 90th percentile of those days by nearest rank, or null.</summary>
    public double? NinetiethDays { get; init; }

    /// <summary>The alerts that were open at the end of the period, or null if they were not observed yet.</summary>
    public long? OpenAlerts { get; init; }

    /// <summary>Whether the intake, backlog and delay lack removed dossiers that left only their decisions.</summary>
    public bool LacksRemovedDossiers { get; init; }

    /// <summary>The submissions and decisions that the source does not date. They count on an estimated day.</summary>
    public long EstimatedDates { get; init; }

    /// <summary>The permits that staff entered or imported in the period. A department has none.</summary>
    public long Issued { get; init; }

    /// <summary>The terms that staff added to such permits in the period.</summary>
    public long Renewed { get; init; }

    /// <summary>
    /// Those of the permits that were due for renewal at the end of the period, or null if not observed.
    /// </summary>
    public long? Expiring { get; init; }

    /// <summary>The public checks and wardens' lookups, whatever their result. A department has none.</summary>
    public long Checked { get; init; }

    /// <summary>Whether the renewals and checks lack those from before their counting began.</summary>
    [JsonPropertyName("predatesUpgrade")]
    public bool HasUncountedDays { get; init; }
}
