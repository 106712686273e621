namespace Actors.Tallying.Attendees;

/// <summary>Where a campaign stands in time. Lists show campaigns in this order.</summary>
public enum CampaignPhase
{
    /// <summary>Check-in has opened and the last day is not over, or the campaign has a recent scan.</summary>
    Running,

    /// <summary>A check-in would be an <see cref="EarlyEntry"/>, or it has neither dates nor scans.</summary>
    Upcoming,
    Finished,
    Archived,
}
