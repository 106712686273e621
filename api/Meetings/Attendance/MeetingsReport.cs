using Actors.Api.Reports;

namespace Actors.Api.Meetings;

/// <summary>The meetings that are over, by outcome and by BigBlueButton server.</summary>
internal sealed class MeetingsReport : IModuleReport
{
    private static readonly ReportFigure s_all = new(
        "meetings",
        Translatable("Meetings"),
        [.. Enum.GetValues<MeetingOutcome>().Select(MeetingTotals.GetMeasure)]
    );

    public ProductModule Product => MeetingsGrainModule.Product;

    public LocalizableText Title => Translatable("Meetings");

    public IReadOnlyList<ReportFigure> Figures { get; } = [s_all, .. Enum.GetValues<MeetingOutcome>().Select(ToFigure)];

    public IReadOnlyList<ReportBreakdown> Breakdowns { get; } =
    [
        new(
            "server",
            Translatable("BigBlueButton server"),
            s_all,
            ToFigure(MeetingOutcome.Held),
            ToFigure(MeetingOutcome.CouldNotConnect)
        ),
    ];

    private static ReportFigure ToFigure(MeetingOutcome outcome) =>
        new(outcome.GetKebabName(), GetLabel(outcome), MeetingTotals.GetMeasure(outcome));

    /// <summary>Some languages name a number of meetings differently from the outcome of one.</summary>
    private static LocalizableText GetLabel(MeetingOutcome outcome) =>
        outcome switch
        {
            MeetingOutcome.Held => TranslatableIn("number of meetings", "Held"),
            MeetingOutcome.Cancelled => TranslatableIn("number of meetings", "Cancelled"),
            MeetingOutcome.MissedEachOther => TranslatableIn("number of meetings", "Missed each other"),
            _ => outcome.GetLabel(),
        };
}
