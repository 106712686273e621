namespace Actors.Permits;

/// <summary>A dossier, as far as rules, checks and reports need it. What applicants wrote is not kept, only who wrote when.</summary>
[GenerateSerializer, Immutable, Alias("actors.permits.case-record")]
public sealed record Dossier
{
    /// <summary>Its name at the source, <c>{procedure}-{dossier}</c>, at most 64 characters.</summary>
    [Id(0)]
    public required string Key { get; init; }

    /// <summary>The id of the source's record, by which it says that the dossier was deleted; null when it came otherwise.</summary>
    [Id(1)]
    public string? SourceId { get; init; }

    /// <summary>The number that its holder knows, or null.</summary>
    [Id(2)]
    public long? Number { get; init; }

    [Id(3)]
    public DossierState State { get; init; }

    [Id(4)]
    public required DossierGroup Group { get; init; }

    /// <summary>Whether it is a permit without dates (<c>metadata.group.type</c> is <c>introduction</c>).</summary>
    [Id(5)]
    public bool IsIntroduction { get; init; }

    [Id(6)]
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>When it was handed in, or null.</summary>
    [Id(7)]
    public DateTimeOffset? InitiatedAt { get; init; }

    /// <summary>When an instructor took it up, or null.</summary>
    [Id(8)]
    public DateTimeOffset? ReceivedAt { get; init; }

    [Id(9)]
    public DateTimeOffset? ProcessedAt { get; init; }

    [Id(10)]
    public DateTimeOffset? UpdatedAt { get; init; }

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

    /// <summary>The first day of the permit, or null.</summary>
    [Id(16)]
    public DateOnly? Starts { get; init; }

    /// <summary>The last day of the permit, or null.</summary>
    [Id(17)]
    public DateOnly? Ends { get; init; }

    /// <summary>What else a check shows.</summary>
    [Id(18)]
    public ImmutableArray<DossierField> Fields { get; init; } = [];

    /// <summary>Who wrote when, in order; at most 64, the oldest are left out.</summary>
    [Id(19)]
    public ImmutableArray<DossierMessages> Messages { get; init; } = [];

    [Id(20)]
    public string? Email { get; init; }

    [Id(21)]
    public ImmutableArray<string> Instructors { get; init; } = [];

    /// <summary>Mail addresses of all who ever worked on it.</summary>
    [Id(22)]
    public ImmutableArray<string> InstructorsHistory { get; init; } = [];

    /// <summary>What is wrong with what the source said, one sentence each, at most 20.</summary>
    [Id(23)]
    public ImmutableArray<string> Faults { get; init; } = [];
}

/// <summary>A department.</summary>
/// <param name="Id">Its number, such as <c>75</c>; at most 32 characters, empty when the source names none.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.group")]
public sealed record DossierGroup(string Id, string Label);

[GenerateSerializer, Immutable, Alias("actors.permits.field")]
public sealed record DossierField(string Label, string Value);

/// <summary>Messages of one side that follow each other.</summary>
/// <param name="IsOurs">Whether instructors wrote them, not the applicant.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.messages")]
public sealed record DossierMessages(bool IsOurs, DateTimeOffset First, DateTimeOffset Last);

/// <summary>How far a dossier is. Numbers are stored: never renumber.</summary>
[GenerateSerializer, Alias("actors.permits.state")]
public enum DossierState
{
    /// <summary>Its source names a state that is none of these.</summary>
    Unknown = 0,

    /// <summary><c>initiated</c>: in construction, the applicant may still change it.</summary>
    Initiated = 1,

    /// <summary><c>received</c>: an instructor works on it.</summary>
    Received = 2,

    /// <summary><c>closed</c>: accepted, there is a permit.</summary>
    Closed = 3,

    Refused = 4,

    /// <summary><c>without_continuation</c>: filed without a decision.</summary>
    WithoutContinuation = 5,
}
