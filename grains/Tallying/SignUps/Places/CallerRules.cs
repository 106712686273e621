namespace Actors.Tallying;

/// <summary>Keeps one network from taking an event, without refusing the people who share one.</summary>
/// <remarks>No rule looks at email addresses, so the count of places reveals nothing about them.</remarks>
internal static class CallerRules
{
    /// <summary>Beyond its allowance, a caller must confirm its sign-ups and leave half of the places.</summary>
    public static bool MaySubmit(IReadOnlyCollection<PlaceClaim> recent, int? limit)
    {
        var hasHalf = recent.Sum(claim => claim.Places) * 2 >= limit;
        return recent.Count(claim => hasHalf || !claim.IsConfirmed()) < SignUpLimits.SignUpsPerCaller;
    }

    /// <summary>A caller gets one hold, and more up to a quarter of the places that are left.</summary>
    public static bool MayHold(IEnumerable<PlaceClaim> recent, int places, int free)
    {
        var held = recent.Where(claim => claim.State == SignUpState.Held).Sum(claim => claim.Places);
        return places <= free && (held == 0 || (held + places) * 4 <= free + held);
    }
}
