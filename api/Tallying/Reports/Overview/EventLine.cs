namespace Actors.Api.Tallying.Reports;

/// <summary>An item in the console's list of events.</summary>
/// <param name="Today">Today's figures during an event of several days, or else null.</param>
public sealed record EventLine(
    CampaignSchedule Schedule,
    CampaignPhase Phase,
    CampaignTotals Totals,
    Attendance? Today,
    bool OmitsEarlierSessions
);
