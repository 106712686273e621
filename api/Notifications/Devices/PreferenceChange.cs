namespace Actors.Api.Notifications;

/// <summary>New notification preferences. When updating a device, omitted properties are left unchanged.</summary>
public class PreferenceChange : IValidatableObject
{
    /// <summary>
    /// The senders to mute, each identified by the <c>origin</c> of its notifications. At most 50 names of 1 to 64
    /// characters.
    /// </summary>
    [MaxLength(PushPreferences.MaxMutedOrigins)]
    public IReadOnlyList<string>? MutedOrigins
    {
        get;
        set
        {
            field = value;
            IsMutedOriginsSet = true;
        }
    }

    /// <summary>The quiet hours, or null for none.</summary>
    public QuietHoursJson? Quiet
    {
        get;
        set
        {
            field = value;
            IsQuietSet = true;
        }
    }

    internal bool IsMutedOriginsSet { get; private set; }

    internal bool IsQuietSet { get; private set; }

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        MutedOrigins?.All(static origin => origin is { Length: > 0 and <= 64 } && !origin.Any(char.IsControl)) is false
            ?
            [
                Translatable("Each origin must have 1 to 64 characters, in one line.")
                    .ToValidationResult(nameof(MutedOrigins)),
            ]
            : [];

    internal PushPreferences ToPreferences() =>
        new([.. (MutedOrigins ?? []).Distinct(StringComparer.Ordinal)], Quiet?.ToQuietHours());
}
