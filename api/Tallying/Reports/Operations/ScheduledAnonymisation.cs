namespace Actors.Api.Tallying.Reports;

/// <summary>The warning that retention is about to anonymise a campaign.</summary>
/// <param name="Campaign">The campaign's slug.</param>
internal sealed record ScheduledAnonymisation(string Campaign, DateTimeOffset At);
