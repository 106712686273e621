namespace Actors.Permits;

/// <summary>The statistics of all departments for a period. Both dates are inclusive.</summary>
public sealed record Dashboard(DateOnly From, DateOnly To, ImmutableArray<DepartmentStatistics> Groups);
