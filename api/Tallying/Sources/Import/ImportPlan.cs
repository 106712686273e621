using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>What an import will do with each row, and the questions that the user must answer first.</summary>
internal sealed record ImportPlan(
    List<PersonRow> Rows,
    TicketType[] TypesToAdd,
    QuestionList Questions,
    ImportBaselines Baselines,
    List<ExistingRecord>? Missing
);
