namespace Actors.Permits;

/// <summary>The statistics of all departments for a period that includes both its first and its last day.</summary>
public sealed record Dashboard(DateOnly From, DateOnly To, ImmutableArray<GroupDashboard> Groups);
