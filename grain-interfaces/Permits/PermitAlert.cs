namespace Actors.Permits;

/// <summary>
/// The reason why a dossier needs attention. The numbers come from the legacy back office and are stored: never
/// renumber them.
/// </summary>
[GenerateSerializer, Alias("actors.permits.alert-code")]
public enum AlertCode
{
    /// <summary>The accepted dossier has no start date.</summary>
    StartMissing = 100,

    /// <summary>The accepted dossier has no end date.</summary>
    EndMissing = 101,

    /// <summary>The permit ends before it starts.</summary>
    EndBeforeStart = 102,

    /// <summary>The permit lasts longer than 12 months.</summary>
    TooLong = 103,

    /// <summary>The applicant wrote after the dossier was accepted and has not received a reply.</summary>
    MessageAfterAcceptance = 104,

    /// <summary>The applicant wrote after the dossier was refused and has not received a reply.</summary>
    MessageAfterRefusal = 200,

    /// <summary>The applicant wrote after the dossier was dismissed and has not received a reply.</summary>
    MessageAfterFiling = 300,

    /// <summary>The dossier has been under review for longer than <c>Permits:MaxReceivedDays</c>.</summary>
    ReceivedTooLong = 400,

    /// <summary>The dossier has waited for an instructor for longer than <c>Permits:MaxInitiatedDays</c>.</summary>
    InitiatedTooLong = 500,
}

/// <summary>The status of an alert's email. The numbers are stored: never renumber them.</summary>
[GenerateSerializer, Alias("actors.permits.alert-mail")]
public enum AlertMail
{
    /// <summary>No email is sent for this alert code.</summary>
    None = 0,

    /// <summary><c>to_send</c>: the next run of the <c>alert-mails</c> job sends the email.</summary>
    ToSend = 1,

    /// <summary><c>sent</c>: the email was added to the mail queue.</summary>
    Sent = 2,

    /// <summary>
    /// <c>blocked</c>: not sent, because the decision is more than two days old, the alert closed first, or there is no
    /// valid recipient.
    /// </summary>
    Blocked = 3,
}

/// <summary>
/// An alert on a dossier. There is at most one per dossier and code, which is reopened if its cause recurs.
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

    /// <summary>Why the alert was closed, in French, or null while it is open.</summary>
    [Id(5)]
    public string? ClosedBecause { get; init; }

    /// <summary>When a staff member marked the alert as handled, or null.</summary>
    [Id(6)]
    public DateTimeOffset? HandledAt { get; init; }

    /// <summary>The name of the caller that marked the alert as handled, or null.</summary>
    [Id(7)]
    public string? HandledBy { get; init; }

    /// <summary>The staff's comment, at most 2,000 characters, or null.</summary>
    [Id(8)]
    public string? Comment { get; init; }

    /// <summary>When the snooze ends, or null if none was set.</summary>
    [Id(9)]
    public DateTimeOffset? SnoozedUntil { get; init; }

    [Id(10)]
    public AlertMail Mail { get; init; }

    /// <summary>When the email was sent or blocked, or null.</summary>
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
}
