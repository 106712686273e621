namespace Actors.Tallying.Attendees;

/// <summary>The values of <see cref="AttendeeFilter.Pass"/>. Neither selects a revoked pass.</summary>
public static class PassFilters
{
    /// <summary>The pass has not expired, and its last day is within <see cref="ExpiryReminderRules.LeadDays"/>.</summary>
    public const string Expiring = "expiring";

    public const string Expired = "expired";

    public static IReadOnlyList<string> All { get; } = [Expiring, Expired];
}
