namespace Actors.Privacy;

/// <summary>A value in an export.</summary>
/// <param name="Name">The property name in the machine-readable export.</param>
/// <param name="Label">The label in the readable export, or null to show the name, as for free-form data.</param>
/// <param name="Value">Null, a string, a number, a Boolean, a <see cref="DateTimeOffset"/> or a <see cref="DateOnly"/>.</param>
/// <param name="ValueLabel">What the readable export shows instead of the value, if that is a code.</param>
/// <param name="IsEnd">Whether the value is an exclusive end, whose midnight belongs to the day before.</param>
public sealed record PersonalDataField(
    string Name,
    LocalizableText? Label,
    object? Value,
    LocalizableText? ValueLabel = null,
    bool IsEnd = false
)
{
    /// <summary>Whether the value says nothing about the person, so that the readable export omits it.</summary>
    public bool IsTechnical { get; init; }
}
