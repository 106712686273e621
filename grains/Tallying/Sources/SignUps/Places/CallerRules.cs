namespace Actors.Tallying.Sources;

/// <summary>Keeps one network from taking an event, without refusing the people who share one.</summary>
/// <remarks>No rule looks at email addresses, so the count of places reveals nothing about them.</remarks>
internal static class CallerRules
{
    /// <summary>Beyond its allowance, a caller must confirm its sign-ups and leave half of the places.</summary>
    public static bool MaySubmit(IReadOnlyCollection<PlaceClaim> recent, int? limit)
    {
        var places = recent.Sum(claim => claim.Places);
        var used = places * 2 >= limit ? places : recent.Count(claim => !claim.IsConfirmed());
        return used < SignUpLimits.SignUpsPerCaller;
    }

    /// <summary>A caller gets the holds of one form, and more up to a quarter of the places that are left.</summary>
    /// <remarks>An expired hold still counts as the first, or a caller could renew it forever.</remarks>
    public static bool MayHold(IReadOnlyCollection<PlaceClaim> recent, PlaceClaim wanted, int free)
    {
        var places = wanted.Places;
        var held = recent.Where(claim => claim.State == SignUpState.Held).Sum(claim => claim.Places);
        var isFirst = recent.All(claim => claim.IsConfirmed() || claim.GetForm() == wanted.GetForm());
        return places <= free && (isFirst || (held + places) * 4 <= free + held);
    }
}
