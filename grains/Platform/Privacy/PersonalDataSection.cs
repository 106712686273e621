namespace Actors.Privacy;

/// <summary>A part of an export, such as a ticket or its scans.</summary>
/// <param name="Name">The property name in the machine-readable export, in camel case.</param>
/// <param name="Items">The section's rows. Each has the same fields, except for free-form data.</param>
/// <param name="IsTruncated">Whether there are more than <see cref="MaxItems"/> rows. The newest are included.</param>
public sealed record PersonalDataSection(
    string Name,
    LocalizableText Title,
    IReadOnlyList<IReadOnlyList<PersonalDataField>> Items,
    bool IsTruncated = false
)
{
    public const int MaxItems = 10_000;
}
