namespace Actors.Tallying.Sources;

/// <summary>Keeps one network from taking an event, without refusing the people who share one.</summary>
/// <remarks>No rule looks at email addresses, so the count of places reveals nothing about them.</remarks>
internal static class CallerRules
{
    public static string HashCaller(CertificateSecret secret, string network) =>
        secret.HashForSignUp($"caller:{network}");

    /// <summary>
    /// Beyond its allowance for all sessions together, a caller must confirm its sign-ups and leave half of each. This
    /// applies to every request with which a visitor chooses a session: a form, an addition and a date change.
    /// </summary>
    public static bool MayTake(IReadOnlyCollection<PlaceClaim> recent, int places, string? type, SessionLedger session)
    {
        var inSession = places + recent.Where(claim => claim.SessionId == session.Id).Sum(claim => claim.Places);
        var takesMost = inSession * 2 > session.GetNearestLimit(type);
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
