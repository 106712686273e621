namespace Actors.Privacy;

/// <summary>A retention rule and its current period.</summary>
/// <param name="IsConfigured">Whether the period comes from <see cref="RetentionRule.Setting"/>.</param>
/// <param name="AwaitsProcesses">
/// Whether nothing is deleted until both an API process and a silo have reported their settings.
/// </param>
public sealed record RetentionStatus(RetentionRule Rule, TimeSpan Period, bool IsConfigured, bool AwaitsProcesses);
