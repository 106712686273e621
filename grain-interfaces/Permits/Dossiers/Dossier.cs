namespace Actors.Permits;

/// <summary>
/// A permit application. It holds only the data that alerts, permit validity checks and reports need. For example,
/// it records when the applicant and instructors wrote to each other, but not what they wrote.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.permits.case-record")]
public sealed record Dossier
{
    /// <summary>
    /// The key in the source system, such as <c>123-456789</c>: the number of the application form (procedure), then
    /// the dossier number. At most 64 characters.
    /// </summary>
    [Id(0)]
    public required string Key { get; init; }

    /// <summary>
    /// The ID of the Kinto record, or null if it had none. It is needed because Kinto reports deletions by this ID.
    /// </summary>
    [Id(1)]
    public string? SourceId { get; init; }

    /// <summary>
    /// The dossier number, or null if it is unknown. The public validity check finds a permit by this number.
    /// </summary>
    [Id(2)]
    public long? Number { get; init; }

    [Id(3)]
    public DossierState State { get; init; }

    /// <summary>The department that processes the dossier.</summary>
    [Id(4)]
    public required DossierGroup Group { get; init; }

    /// <summary>
    /// Whether the permit is for a worker recruited outside France (<c>metadata.group.type</c> is <c>introduction</c>).
    /// Such a permit has no validity dates. It is also true if no permit of the procedure has any.
    /// </summary>
    [Id(5)]
    public bool IsIntroduction { get; init; }

    [Id(6)]
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>When the dossier was submitted or last sent back to the applicant, or null.</summary>
    [Id(7)]
    public DateTimeOffset? InitiatedAt { get; init; }

    /// <summary>When the dossier was first submitted, or null if that is <see cref="InitiatedAt"/>.</summary>
    [Id(80)]
    public DateTimeOffset? FirstInitiatedAt { get; init; }

    /// <summary>The time at which the figures count a submission that the source does not date, or null.</summary>
    [Id(81)]
    public DateTimeOffset? EstimatedInitiatedAt { get; init; }

    /// <summary>The time at which the figures count a decision that the source does not date, or null.</summary>
    [Id(82)]
    public DateTimeOffset? EstimatedProcessedAt { get; init; }

    /// <summary>The decisions that were taken back, oldest first. Only the latest 20 are kept.</summary>
    [Id(83)]
    public ImmutableArray<DossierReopening> Reopenings { get; init; } = [];

    /// <summary>When an instructor started to review the dossier, or null.</summary>
    [Id(8)]
    public DateTimeOffset? ReceivedAt { get; init; }

    /// <summary>When the dossier was accepted, refused or dismissed, or null.</summary>
    [Id(9)]
    public DateTimeOffset? ProcessedAt { get; init; }

    /// <summary>
    /// When the dossier was last modified in the source system. An update is ignored if this time is earlier than that
    /// of the stored dossier.
    /// </summary>
    [Id(10)]
    public DateTimeOffset? UpdatedAt { get; init; }

    /// <summary>The applicant's SIRET (French establishment number), or null.</summary>
    [Id(11)]
    public string? Siret { get; init; }

    [Id(12)]
    public string? FirstName { get; init; }

    [Id(13)]
    public string? LastName { get; init; }

    [Id(14)]
    public DateOnly? BirthDate { get; init; }

    [Id(15)]
    public string? Nationality { get; init; }

    /// <summary>The first day of the permit, or null. After a renewal, that of its last term.</summary>
    [Id(16)]
    public DateOnly? Starts { get; init; }

    /// <summary>The last day of the permit, or null.</summary>
    [Id(17)]
    public DateOnly? Ends { get; init; }

    /// <summary>The terms before the last one, oldest first. Only an entered or imported permit has any.</summary>
    [Id(40)]
    public ImmutableArray<PermitTerm> EarlierTerms { get; init; } = [];

    /// <summary>The separately issued permits that were merged into this one, including the first, or none.</summary>
    [Id(41)]
    public ImmutableArray<MergedPermit> Merged { get; init; } = [];

    /// <summary>The other form fields that the public validity check shows, such as the type of contract.</summary>
    [Id(18)]
    public ImmutableArray<DossierField> Fields { get; init; } = [];

    /// <summary>
    /// When the applicant and instructors wrote to each other, oldest first. Consecutive messages from the same side
    /// are merged into one entry. Only the latest 64 entries are kept.
    /// </summary>
    [Id(19)]
    public ImmutableArray<DossierMessageSequence> Messages { get; init; } = [];

    /// <summary>The applicant's email address, or null. It is not validated.</summary>
    [Id(20)]
    public string? Email { get; init; }

    /// <summary>The code of the language of the holder's sheet and reminders, or null for the default.</summary>
    [Id(50)]
    public string? Locale { get; init; }

    /// <summary>The email addresses of the current instructors, at most 50.</summary>
    [Id(21)]
    public ImmutableArray<string> Instructors { get; init; } = [];

    /// <summary>The email addresses of all past and current instructors, at most 50.</summary>
    [Id(22)]
    public ImmutableArray<string> InstructorsHistory { get; init; } = [];

    /// <summary>
    /// The problems (missing or invalid data) found in the source record, at most 20. API responses describe them in
    /// the language of the request. In storage, each is an error code with its arguments.
    /// </summary>
    [Id(23)]
    public ImmutableArray<string> Faults { get; init; } = [];

    /// <summary>Whether the procedure allows permits of more than twelve months, so that they raise no alert.</summary>
    [Id(24)]
    public bool AllowsLongPermit { get; init; }

    /// <summary>
    /// Whether alerts are not emailed, because it is no work permit and staff have not asked for that.
    /// </summary>
    [Id(60)]
    public bool SkipsAlertMails { get; init; }

    /// <summary>Whether staff have kept the dossier after disconnecting its source. It then raises no alerts.</summary>
    [Id(61)]
    public bool IsDetached { get; init; }

    /// <summary>Whether the permit has become an entered one, so that the dossier itself grants none.</summary>
    [Id(62)]
    public bool IsPermitMoved { get; init; }

    /// <summary>When a detached dossier that still grants its permit was last known to be current, or null.</summary>
    [Id(63)]
    public DateTimeOffset? ConfirmedUntil { get; init; }

    /// <summary>Identifies the source from which the dossier was imported. Null if it follows no source.</summary>
    [Id(25)]
    public string? Origin { get; init; }

    /// <summary>The office's own identifier of a permit that staff have entered, or null.</summary>
    [Id(26)]
    public string? Reference { get; init; }

    /// <summary>The values of the office's own details, or null.</summary>
    [Id(30)]
    public PermitDetails? Details { get; init; }

    /// <summary>The ID of the kind of a permit that staff have entered, or null.</summary>
    [Id(31)]
    public string? Kind { get; init; }

    /// <summary>The secret that the public check accepts for a permit without a usable birth date, or null.</summary>
    [Id(27)]
    public string? CheckCode { get; init; }

    /// <summary>Whether the public check refuses the birth date, because a former or lost sheet contains it.</summary>
    [Id(28)]
    public bool NeedsCheckCode { get; init; }
}
