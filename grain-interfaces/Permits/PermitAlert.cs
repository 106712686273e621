namespace Actors.Permits;

/// <summary>Why a dossier needs somebody. The numbers are those of the seed, and stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.permits.alert-code")]
public enum AlertCode
{
    StartMissing = 100,
    EndMissing = 101,
    EndBeforeStart = 102,
    TooLong = 103,

    /// <summary>The applicant wrote after the decision, and has no answer.</summary>
    MessageAfterAcceptance = 104,
    MessageAfterRefusal = 200,
    MessageAfterFiling = 300,

    /// <summary>An instructor has it for too long; the next: it waits for one for too long.</summary>
    ReceivedTooLong = 400,
    InitiatedTooLong = 500,
}

/// <summary>Whether an alert is told by mail. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.permits.alert-mail")]
public enum AlertMail
{
    None = 0,

    /// <summary><c>to_send</c>: it goes with the next run of the alert mails.</summary>
    ToSend = 1,

    /// <summary><c>sent</c>: it was given to the mail queue.</summary>
    Sent = 2,

    /// <summary><c>blocked</c>: it came too late to be of use, or there is nobody to write to.</summary>
    Blocked = 3,
}

/// <summary>An alert: at most one for each dossier and code, however often its cause comes and goes.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.alert")]
public sealed record PermitAlert
{
    [Id(0)]
    public required string Key { get; init; }

    [Id(1)]
    public required AlertCode Code { get; init; }

    [Id(2)]
    public required DossierGroup Group { get; init; }

    [Id(3)]
    public required DateTimeOffset OpenedAt { get; init; }

    /// <summary>When its cause was gone, or null while it lasts.</summary>
    [Id(4)]
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>Why it was closed: a sentence; null while it is open.</summary>
    [Id(5)]
    public string? ClosedBecause { get; init; }

    /// <summary>When somebody of the staff took care of it, or null.</summary>
    [Id(6)]
    public DateTimeOffset? HandledAt { get; init; }

    /// <summary>Who did: the name of the token; null when nobody did.</summary>
    [Id(7)]
    public string? HandledBy { get; init; }

    /// <summary>What the staff noted, at most 2,000 characters; null when nothing.</summary>
    [Id(8)]
    public string? Comment { get; init; }

    [Id(9)]
    public DateTimeOffset? SnoozedUntil { get; init; }

    [Id(10)]
    public AlertMail Mail { get; init; }

    /// <summary>When that was decided last, or null.</summary>
    [Id(11)]
    public DateTimeOffset? MailAt { get; init; }

    /// <summary>How far the dossier was when the alert was last looked at.</summary>
    [Id(12)]
    public DossierState State { get; init; }

    [Id(13)]
    public DateTimeOffset? ProcessedAt { get; init; }

    /// <summary>Mail addresses of all who ever worked on the dossier, with commas; at most 1,000 characters.</summary>
    [Id(14)]
    public string Instructors { get; init; } = "";
}
