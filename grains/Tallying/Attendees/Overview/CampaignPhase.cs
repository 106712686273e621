namespace Actors.Tallying.Attendees;

/// <summary>Where a campaign stands in time. Lists show campaigns in this order.</summary>
public enum CampaignPhase
{
    /// <summary>Today is one of its days, or it had a scan in the last hours.</summary>
    Running,

    /// <summary>Its first day is in the future, or it has neither dates nor scans.</summary>
    Upcoming,
    Finished,
    Archived,
}
