namespace Actors.Tallying.Ticketing;

/// <summary>The names of a <see cref="SessionScope"/>: in the API, which must never change, and for organisers.</summary>
public static class SessionScopes
{
    /// <summary>The scopes that staff can choose.</summary>
    public static ImmutableArray<SessionScope> Choices { get; } = [SessionScope.Every, SessionScope.Any];

    /// <summary>Returns the name in the API, or null if no one has chosen.</summary>
    public static string? Format(SessionScope scope) =>
        scope switch
        {
            SessionScope.Every => "every",
            SessionScope.Any => "any",
            _ => null,
        };

    /// <summary>Returns <see cref="SessionScope.NotChosen"/> for a missing or unknown name.</summary>
    public static SessionScope Parse(string? name) => Choices.FirstOrDefault(scope => Format(scope) == name);

    public static LocalizableText GetLabel(SessionScope scope) =>
        scope switch
        {
            SessionScope.Every => Translatable("Every session"),
            SessionScope.Any => Translatable("Any session"),
            _ => Translatable("Not chosen yet"),
        };

    /// <summary>Says what follows from a choice or, while there is none, from each.</summary>
    public static LocalizableText Explain(SessionScope scope) =>
        scope switch
        {
            SessionScope.Every => Translatable(
                "With a ticket for every session, the attendee is expected at each one and has a place there."
            ),
            SessionScope.Any => Translatable(
                "With a ticket for any session, the attendee can drop in, but is never expected and has no reserved place."
            ),
            _ => JoinSentences(Choices.Select(Explain)),
        };
}
