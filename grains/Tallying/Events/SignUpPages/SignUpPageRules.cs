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

        if (rules.Event.IsCalledOff)
        {
            return SignUpPhase.CalledOff;
        }

        if (EventHours.IsOver(rules, now))
        {
            return SignUpPhase.EventOver;
        }

        var hasUsableType = settings.Types.IsEmpty || settings.Types.Any(type => IsUsable(type.Id, rules, now));
        if (now >= settings.ClosesAt || !hasUsableType)
        {
            return SignUpPhase.Closed;
        }

        return now < settings.OpensAt ? SignUpPhase.NotYetOpen : SignUpPhase.Open;
    }

    public static IEnumerable<SignUpType> GetOfferedTypes(SignUpSettings settings, EntryRules rules) =>
        settings.Types.Where(type => rules.FindType(type.Id) is not null);

    public static bool IsOffered(string? type, SignUpSettings settings, EntryRules rules) =>
        type is null ? settings.Types.IsEmpty : GetOfferedTypes(settings, rules).Any(offered => offered.Id == type);

    /// <summary>Returns whether a type exists and its times are not over. They must also include the session.</summary>
    public static bool IsUsable(string? type, EntryRules rules, DateTimeOffset now, EventSession? session = null)
    {
        return type is null || (rules.FindType(type) is { } found && (found.Windows?.Any(IsAhead) ?? true));

        bool IsAhead(TimeWindow window) =>
            now < window.Until && (session is null || (window.From < session.End && session.Start < window.Until));
    }
}
