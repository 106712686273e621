namespace Actors.Permits;

/// <summary>
/// An alert that a dossier needs attention, for example because it is overdue. A dossier has at most one alert per
/// <see cref="AlertCode"/>. If the cause of a closed alert occurs again, that alert is reopened.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.permits.alert")]
public sealed record PermitAlert
{
    /// <summary>The dossier's key.</summary>
    [Id(0)]
    public required string Key { get; init; }

    [Id(1)]
    public required AlertCode Code { get; init; }

    [Id(2)]
    public required DossierGroup Group { get; init; }

    [Id(3)]
    public required DateTimeOffset OpenedAt { get; init; }

    /// <summary>When the cause was resolved, or null while the alert is open.</summary>
    [Id(4)]
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>Why the alert was closed, or null while it is open.</summary>
    [Id(5)]
    public AlertCloseReason? CloseReason { get; init; }

    /// <summary>When a staff member marked the alert as handled, or null.</summary>
    [Id(6)]
    public DateTimeOffset? HandledAt { get; init; }

    /// <summary>The name of the caller that marked the alert as handled, or null.</summary>
    [Id(7)]
    public string? HandledBy { get; init; }

    /// <summary>The staff's comment, at most 2,000 characters, or null.</summary>
    [Id(8)]
    public string? Comment { get; init; }

    /// <summary>The time until which the alert is snoozed, or null.</summary>
    [Id(9)]
    public DateTimeOffset? SnoozedUntil { get; init; }

    [Id(10)]
    public AlertMail Mail { get; init; }

    /// <summary>When the alert's email was queued or marked as <see cref="AlertMail.Blocked"/>, or null.</summary>
    [Id(11)]
    public DateTimeOffset? MailAt { get; init; }

    /// <summary>The dossier's state when the alert was last evaluated.</summary>
    [Id(12)]
    public DossierState State { get; init; }

    /// <summary>When the dossier was decided, or null.</summary>
    [Id(13)]
    public DateTimeOffset? ProcessedAt { get; init; }

    /// <summary>
    /// The comma-separated email addresses of all past and current instructors, at most 1,000 characters.
    /// </summary>
    [Id(14)]
    public string Instructors { get; init; } = "";

    /// <summary>
    /// Since when the dossier or the message has waited, which can be long before Actors noticed. It is null if the
    /// source does not say, and <see cref="OpenedAt"/> then takes its place.
    /// </summary>
    [Id(15)]
    public DateTimeOffset? WaitingSince { get; init; }
}
