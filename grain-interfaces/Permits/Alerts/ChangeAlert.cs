namespace Actors.Permits;

/// <summary>A partial update of an alert. Properties that are null are left unchanged.</summary>
/// <param name="By">The name of the caller, stored when the alert is marked as handled.</param>
/// <param name="Comment">A comment of at most 2,000 characters. An empty string removes the comment.</param>
/// <param name="SnoozedUntil">The time until which the alert is snoozed. A time in the past cancels the snooze.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.change-alert")]
public sealed record ChangeAlert(
    AlertCode Code,
    string By,
    bool? IsHandled,
    string? Comment,
    DateTimeOffset? SnoozedUntil
);
