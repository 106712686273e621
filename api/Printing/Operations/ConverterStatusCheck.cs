using Actors.Api.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Api.Printing;

/// <summary>Reports what the document converter of this process lacks.</summary>
internal sealed class ConverterStatusCheck(DocumentConverter converter)
    : StatusCheck(order: 910, PrintingGrainModule.Product)
{
    public override async Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status) =>
        status.Shows(this) ? status.With(new FoundGaps(await converter.FindGapsAsync())) : status;

    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        GetGaps(status)
            .Where(gap => gap.IsFault)
            .Select(gap => Findings.Create(PrintingSubjects.Converter, Warning, gap.Effect, gap.Remedy));

    public override StatusCard? DescribeCard(StatusReport status)
    {
        var notes = GetGaps(status).Where(gap => !gap.IsFault).Select(gap => (gap.Effect, gap.Remedy)).ToList();
        return notes.Count == 0 ? null : new(Translatable("Document converter"), notes);
    }

    private static ImmutableArray<ConverterGap> GetGaps(StatusReport status) => status.Find<FoundGaps>()?.Gaps ?? [];

    private sealed record FoundGaps(ImmutableArray<ConverterGap> Gaps);
}
