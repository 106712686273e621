namespace Actors.Tallying.Sources;

/// <summary>Keeps one network from taking an event, without refusing the people who share one.</summary>
/// <remarks>No rule looks at email addresses, so the count of places reveals nothing about them.</remarks>
internal static class CallerRules
{
    /// <summary>
    /// Beyond its allowance for all sessions together, a caller must confirm its sign-ups and leave half of each.
    /// </summary>
    public static bool MaySubmit(IReadOnlyCollection<PlaceClaim> recent, SubmitSignUp form, SessionLedger session)
    {
        var inSession = form.Places + recent.Where(claim => claim.SessionId == session.Id).Sum(claim => claim.Places);
        var takesMost = inSession * 2 > session.GetNearestLimit(form.Type);
        var used = takesMost ? recent.Sum(claim => claim.Places) : recent.Count(claim => !claim.IsConfirmed());
        return used < SignUpLimits.SignUpsPerCaller;
    }

    /// <summary>
    /// A caller's first form holds one full party, and beyond that up to a quarter of what is left in each session. For
    /// further forms, its holds in all sessions count against that quarter.
    /// </summary>
    /// <remarks>An expired hold still counts as the first, or a caller could renew it forever.</remarks>
    public static bool MayHold(IReadOnlyCollection<PlaceClaim> recent, PlaceClaim wanted, int free, int maxPlaces)
    {
        var places = wanted.Places;
        var held = recent.Where(claim => claim.State == SignUpState.Held).Sum(claim => claim.Places);
        var isFirst = recent.All(claim => claim.IsConfirmed() || claim.GetForm() == wanted.GetForm());
        var isModest = isFirst ? held + places <= maxPlaces || places * 4 <= free : (held + places) * 4 <= free + held;
        return places <= free && isModest;
    }
}
