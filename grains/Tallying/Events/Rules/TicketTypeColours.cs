namespace Actors.Tallying.Events;

/// <summary>The colours by which badges, tickets and the console tell ticket types apart.</summary>
public static class TicketTypeColours
{
    /// <summary>The colours of types that have none of their own. White text is readable on each.</summary>
    private static readonly string[] s_defaults = ["#2447c5", "#0a7580", "#5b6b1a", "#8e2a9b", "#b8480b", "#2b303b"];

    /// <summary>Returns a ticket type's colour in the form <c>#rrggbb</c>, or null if there is no type.</summary>
    public static string? Get(EntryRules? rules, string? typeId)
    {
        if (string.IsNullOrEmpty(typeId))
        {
            return null;
        }

        if (rules?.FindType(typeId) is not { } type)
        {
            // string.GetHashCode differs between processes.
            return s_defaults[typeId.Sum(character => character) % s_defaults.Length];
        }

        // Types are listed in order of creation, so the first six differ, and adding one changes no other.
        return type.Colour ?? s_defaults[rules.Types.IndexOf(type) % s_defaults.Length];
    }
}
