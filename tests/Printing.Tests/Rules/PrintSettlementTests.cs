namespace Actors.Printing.Tests.Rules;

/// <summary>Tests how a report on a job of three files, with 2, 3 and 4 sheets, is shared among their prints.</summary>
public sealed class PrintSettlementTests
{
    [Theory]
    [InlineData(PrintState.Printing, 0, null, "Printing 0+2, Queued 0+3, Queued 0+4")]
    [InlineData(PrintState.Printing, 3, null, "Done 2+0, Printing 1+2, Queued 0+4")]
    [InlineData(PrintState.Printing, 9, null, "Done 2+0, Done 3+0, Printing 4+0")]
    [InlineData(PrintState.Stopped, 2, null, "Done 2+0, Stopped 0+3, Stopped 0+4")]
    [InlineData(PrintState.Unknown, 3, null, "Done 2+0, Unknown 1+0, Unknown 0+0")]
    [InlineData(PrintState.Failed, 9, 3, "Done 2+0, Failed 1+0, Failed 0+0")]
    [InlineData(PrintState.Failed, 6, null, "Done 2+0, Done 3+0, Failed 1+0")]
    [InlineData(PrintState.Failed, null, int.MaxValue, "Done 2+0, Done 3+0, Done 4+0")]
    [InlineData(PrintState.Done, null, null, "Done 2+0, Done 3+0, Done 4+0")]
    public void Report_OnANewJob_ChargesWhatCameOutAndHoldsTheRest(
        PrintState state,
        int? sheet,
        int? printed,
        string expected
    )
    {
        Assert.Equal(expected, Describe(Report(CreateJob(), state, sheet, printed)));
    }

    [Theory]
    [InlineData(PrintState.Printing, 1, null, "Done 2+0, Printing 1+2, Queued 0+4")]
    [InlineData(PrintState.Failed, null, null, "Done 2+0, Failed 1+0, Failed 0+0")]
    [InlineData(PrintState.Failed, 3, 1, "Failed 1+0, Failed 0+0, Failed 0+0")]
    public void Report_AfterThreeSheets_LowersTheChargeOnlyIfItIsFinal(
        PrintState state,
        int? sheet,
        int? printed,
        string expected
    )
    {
        var job = Report(CreateJob(), PrintState.Printing, sheet: 3, printed: null);

        Assert.Equal(expected, Describe(Report(job, state, sheet, printed)));
    }

    private static List<PrintRecord> Report(List<PrintRecord> job, PrintState state, int? sheet, int? printed) =>
        [.. PrintSettlement.Report(job, new(state, sheet, Of: 9, Reason: null, printed))];

    private static string Describe(IEnumerable<PrintRecord> job) =>
        string.Join(", ", job.Select(print => $"{print.State} {print.Sheets}+{print.Held}"));

    private static List<PrintRecord> CreateJob()
    {
        var at = DateTimeOffset.UnixEpoch;
        var print = new PrintRecord(Guid.Empty, Guid.Empty, Member: 7, "hall", Guid.Empty, 0, null, Ordered: 2, at, at);
        return [print, print with { Ordered = 3 }, print with { Ordered = 4 }];
    }
}
