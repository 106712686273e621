namespace Actors.Api.Notifications;

/// <summary>The users to add to or remove from a group.</summary>
/// <param name="Users">At most 100,000 user ids.</param>
public sealed record GroupMembersRequest([property: MaxLength(100_000)] IReadOnlyList<string> Users)
    : IValidatableObject
{
    internal ImmutableArray<string> DistinctUsers => [.. Users.Distinct(StringComparer.Ordinal)];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Users.All(Ids.IsValidUserOrGroupId)
            ? []
            : [Translatable("Ids must have 1 to 128 characters.").ToValidationResult(nameof(Users))];
}
