using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>A partial update of an alert. Omitted properties are left unchanged.</summary>
/// <param name="Comment">A comment of at most 2,000 characters. An empty string removes the comment.</param>
/// <param name="SnoozedUntil">The time until which the alert is snoozed. A time in the past cancels the snooze.</param>
internal sealed record ChangeAlertRequest(
    bool? Handled = null,
    string? Comment = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? SnoozedUntil = null
);
