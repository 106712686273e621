namespace Actors.Tallying.Attendees;

/// <summary>Where a campaign stands in time. Lists show campaigns in this order.</summary>
public enum CampaignPhase
{
    /// <summary>Its doors may be open and its last day is not over, or it had a scan in the last hours.</summary>
    Running,

    /// <summary>A check-in would be an <see cref="EarlyEntry"/>, or it has neither dates nor scans.</summary>
    Upcoming,
    Finished,
    Archived,
}
