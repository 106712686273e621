namespace Actors;

/// <summary>What a module has to say in the reminder about one of its records, as that record is now.</summary>
/// <param name="Language">The holder's language, in which the subject and the text are written.</param>
/// <param name="Name">The name by which to greet the holder, or an empty string.</param>
/// <param name="Text">The sentence that names the record and its last day.</param>
public sealed record ExpiryNotice(
    DateOnly LastDay,
    string Address,
    Language Language,
    string Name,
    string Subject,
    string Text
)
{
    /// <summary>What to say about renewing this record, or null for the module's general text.</summary>
    public string? Instructions { get; init; }
}
