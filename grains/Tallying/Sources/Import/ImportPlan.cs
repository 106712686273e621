using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>What an import will do with each row, and the questions that the user must answer first.</summary>
/// <param name="Missing">The first attendees whom the file does not mention, or null if they may not be shown.</param>
/// <param name="MissingCount">How many of them there are.</param>
public sealed record ImportPlan(
    IncomingFile File,
    IReadOnlyList<PlannedRow> Rows,
    TicketType[] TypesToAdd,
    IReadOnlyList<ImportQuestion> Questions,
    ImportBaselines Baselines,
    IReadOnlyList<ExistingRecord>? Missing,
    int MissingCount
);
