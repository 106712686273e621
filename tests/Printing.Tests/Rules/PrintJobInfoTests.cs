namespace Actors.Printing.Tests.Rules;

public sealed class PrintJobInfoTests
{
    private static readonly ImmutableArray<Guid> s_files = [Guid.NewGuid(), Guid.NewGuid(), Guid.NewGuid()];
    private static readonly ImmutableArray<int> s_sheets = [2, 3, 4];

    [Theory]
    [InlineData(0, PrintState.Done, 2, null)]
    [InlineData(1, PrintState.Failed, 3, 1)]
    [InlineData(2, PrintState.Failed, 4, 0)]
    public void ForFile_AfterAFailure_CountsOnlyThatFile(int file, PrintState state, int sheets, int? printed)
    {
        var job = CreateJob(new(PrintState.Failed, Sheet: 3, Of: 9, "aborted", Printed: 3)).ForFile(s_files[file]);

        Assert.Equal((state, sheets, printed), (job.Progress.State, job.Sheets, job.GetSheetsPrintedBeforeFailure()));
    }

    [Fact]
    public void ForFile_WhilePrinting_CountsFromItsFirstSheet()
    {
        var job = CreateJob(new(PrintState.Printing, Sheet: 4, Of: 9, Reason: null)).ForFile(s_files[1]);

        Assert.Equal(new PrintProgress(PrintState.Printing, Sheet: 2, Of: 3, Reason: null), job.Progress);
    }

    [Fact]
    public void FileProgress_JobFailsAtALaterFile_ShowsTheFirstAsPrinted()
    {
        var job = CreateJob(new(PrintState.Failed, Sheet: 9, Of: 9, "aborted", Printed: 8));

        var states = s_files.Select(file => FileProgress.From(file, "hall", job).State);

        Assert.Equal([PrintState.Done, PrintState.Done, PrintState.Failed], states);
    }

    private static PrintJobInfo CreateJob(PrintProgress progress) =>
        new(Guid.NewGuid(), Files: 3, Sheets: 9, progress, DateTimeOffset.UnixEpoch, s_files, s_sheets);
}
