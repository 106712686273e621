namespace Actors.Privacy;

/// <summary>A record that a search has found.</summary>
/// <param name="Id">Identifies the record within its kind. At most 300 characters.</param>
/// <param name="Name">The person's name, or else the identifier by which staff know the person.</param>
/// <param name="Details">Values that tell namesakes apart, such as an email address or an event's name.</param>
/// <param name="Identifiers">
/// The person's email addresses and other identifiers, by which staff can search for records of other kinds.
/// </param>
public sealed record PersonalRecord(
    string Id,
    string Name,
    IReadOnlyList<string> Details,
    IReadOnlyList<string> Identifiers
)
{
    /// <summary>
    /// What is still in force and would end with the erasure, such as a permit, as a sentence in the caller's language.
    /// Null if there is no such thing, or if the record is only an account.
    /// </summary>
    public string? Consequence { get; init; }

    /// <summary>
    /// The text that matched, if that is not the person's own name or identifier but, for example, a remark. The
    /// record may then be someone else's. Otherwise null.
    /// </summary>
    public string? Mention { get; init; }
}
