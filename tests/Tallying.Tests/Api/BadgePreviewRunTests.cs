namespace Actors.Tallying.Tests.Api;

public sealed class BadgePreviewRunTests
{
    private static readonly LabelFormat s_format = LabelFormat.All[0];
    private static readonly PrintBadgesRequest s_request = new(s_format.Name);
    private static readonly DateTimeOffset s_end = DateTimeOffset.UnixEpoch.AddSeconds(2);

    /// <summary>The number of badges that exactly fill 100 PDFs.</summary>
    private static int FullFiles => 100 * s_format.LabelsPerFile;

    [Fact]
    public void IsDue_WithNothingChanged_IsNever() =>
        Assert.False(CreateRun(10).IsDue(s_request, 10, labelsToSkip: 0, s_end.AddDays(1)));

    [Fact]
    public void IsDue_WithANewAttendeeInASmallEvent_IsImmediate() =>
        Assert.True(CreateRun(10).IsDue(s_request, 11, labelsToSkip: 0, s_end));

    [Theory]
    [InlineData(99, false)]
    [InlineData(100, true)]
    public void IsDue_WithANewAttendeeInALargeEvent_WaitsForThePause(int seconds, bool expected)
    {
        var run = CreateRun(FullFiles - 1);

        Assert.Equal(expected, run.IsDue(s_request, FullFiles, labelsToSkip: 0, s_end.AddSeconds(seconds)));
    }

    [Fact]
    public void IsDue_WhenAnotherPdfIsNeeded_IsImmediate() =>
        Assert.True(CreateRun(FullFiles).IsDue(s_request, FullFiles + 1, labelsToSkip: 0, s_end));

    [Fact]
    public void IsDue_WithAnotherFilter_IsImmediate() =>
        Assert.True(CreateRun(FullFiles).IsDue(s_request with { Type = "vip" }, FullFiles, labelsToSkip: 0, s_end));

    private static BadgePreviewRun CreateRun(int count) =>
        new(s_request, count, count, DateTimeOffset.UnixEpoch, s_end);
}
