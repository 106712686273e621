namespace Actors.Tallying.Events;

/// <summary>Where an event's public page is, when it is open, and what it offers.</summary>
public static class SignUpPageRules
{
    public static string GetPagePath(string campaign) => $"/events/{campaign}";

    /// <summary>Returns the phase of an event that is neither archived nor anonymised.</summary>
    public static SignUpPhase GetPhase(SignUpSettings settings, EntryRules rules, DateTimeOffset now)
    {
        if (!settings.IsPublished)
        {
            return SignUpPhase.Unpublished;
        }

        if (EventHours.IsOver(rules, now))
        {
            return SignUpPhase.EventOver;
        }

        if (now >= settings.ClosesAt || (!settings.Types.IsEmpty && !GetOfferedTypes(settings, rules).Any()))
        {
            return SignUpPhase.Closed;
        }

        return now < settings.OpensAt ? SignUpPhase.NotYetOpen : SignUpPhase.Open;
    }

    public static IEnumerable<SignUpType> GetOfferedTypes(SignUpSettings settings, EntryRules rules) =>
        settings.Types.Where(type => rules.FindType(type.Id) is not null);

    public static bool IsOffered(string? type, SignUpSettings settings, EntryRules rules) =>
        type is null ? settings.Types.IsEmpty : GetOfferedTypes(settings, rules).Any(offered => offered.Id == type);
}
