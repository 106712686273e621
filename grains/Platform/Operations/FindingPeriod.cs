namespace Actors.Operations;

/// <summary>A time in which the status page had a finding.</summary>
/// <param name="Key">The same for all periods of one kind of finding.</param>
/// <param name="Detail">Untranslated technical details, or null.</param>
/// <param name="SeenAt">The end if it has ended, and otherwise a recent time at which it still lasted.</param>
public sealed record FindingPeriod(
    string Key,
    string Subject,
    FindingLevel Level,
    TranslatedText Message,
    string? Detail,
    DateTimeOffset StartedAt,
    DateTimeOffset SeenAt,
    bool HasEnded
);
