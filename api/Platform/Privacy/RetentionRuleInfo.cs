namespace Actors.Api.Privacy;

/// <summary>A retention rule and its period.</summary>
/// <param name="Name">The name by which the period is changed.</param>
/// <param name="Title">The rule's title in the caller's language.</param>
/// <param name="Description">When the period starts and what happens at its end, in the caller's language.</param>
/// <param name="Days">The period. A setting can make it a fraction.</param>
/// <param name="DefaultDays">The period that applies if none is chosen.</param>
/// <param name="MinimumDays">The shortest period that can be chosen.</param>
/// <param name="LockedBy">The configured setting that determines the period, or null if it can be changed.</param>
/// <param name="AwaitsProcesses">
/// Whether nothing is deleted until both an API process and a silo of this version have started.
/// </param>
public sealed record RetentionRuleInfo(
    string Name,
    string Title,
    string Description,
    double Days,
    double DefaultDays,
    int MinimumDays,
    string? LockedBy,
    bool AwaitsProcesses
);
