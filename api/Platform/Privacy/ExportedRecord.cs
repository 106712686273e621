using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>Everything that is stored about one record.</summary>
/// <param name="Title">What staff call a record of this kind.</param>
public sealed record ExportedRecord(
    RecordReference Reference,
    LocalizableText Title,
    IReadOnlyList<PersonalDataSection> Sections
);
