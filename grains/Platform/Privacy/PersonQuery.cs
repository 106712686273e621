namespace Actors.Privacy;

/// <summary>What staff know about a person: a name, an email address, a member number, a user ID or a dossier number.</summary>
/// <remarks>Identifiers match as a whole. A name matches if it contains every word, ignoring case and accents.</remarks>
/// <param name="Text">Trimmed, with 1 to 256 characters and no control characters.</param>
public sealed record PersonQuery(string Text)
{
    /// <summary>The language in which the results are described.</summary>
    public Language Language { get; init; } = Language.English;
}
