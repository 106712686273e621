using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying.Tests.Rules;

public sealed class TimeCorrectionTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(0, 0, -600, 0)] // On time.
    [InlineData(-60, 0, -600, -60)] // A minute ago.
    [InlineData(60, 0, -600, 0)] // In the future.
    [InlineData(-3600, 0, -600, -600)] // Before the reader's last sync.
    [InlineData(-3660, -3600, -600, -60)] // The reader reports a clock that is an hour behind.
    [InlineData(3540, 3600, -600, -60)] // The reader reports a clock that is an hour ahead.
    [InlineData(0, 0, 30, 0)] // The silo's clock went back.
    public void Correct_AppliesTheClockOffset_AndStaysBetweenLastSyncAndNow(
        int scannedAt,
        int readerNow,
        int lastSync,
        int expected
    )
    {
        var offset = TimeCorrection.GetClockOffset(s_noon, s_noon.AddSeconds(readerNow));
        Assert.Equal(
            s_noon.AddSeconds(expected),
            TimeCorrection.CorrectScanTime(s_noon.AddSeconds(scannedAt), offset, s_noon, s_noon.AddSeconds(lastSync))
        );
    }

    [Fact]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Correct_AnyClock_StaysBetweenLastSyncAndReception()
    {
        var random = new Random(7);
        for (var i = 0; i < 100_000; i++)
        {
            var offset = TimeCorrection.GetClockOffset(s_noon, CreateRandomTime(random));
            var last = s_noon.AddSeconds(-random.Next(10_000));
            Assert.InRange(
                TimeCorrection.CorrectScanTime(CreateRandomTime(random), offset, s_noon, last),
                last,
                s_noon
            );
        }
    }

    [Fact]
    public void LastSyncTime_AdvancesOnlyAfterTheFinalBatchOfASync()
    {
        var floor = new LastSyncTracker();
        Assert.Null(floor.BeginBatch(s_noon));
        floor.EndBatch(s_noon, hasMoreBatches: true, areAllScansConfirmed: true);
        Assert.Null(floor.BeginBatch(s_noon.AddMinutes(5)));
        floor.EndBatch(s_noon.AddMinutes(5), hasMoreBatches: false, areAllScansConfirmed: true);
        Assert.Equal(s_noon.AddMinutes(5), floor.BeginBatch(s_noon.AddMinutes(6)));
    }

    [Fact]
    public void LastSyncTime_WhenBatchesNeverEnd_AdvancesAfterATimeLimit()
    {
        var floor = new LastSyncTracker();
        floor.BeginBatch(s_noon);
        floor.EndBatch(s_noon, hasMoreBatches: true, areAllScansConfirmed: true);
        Assert.Equal(s_noon, floor.BeginBatch(s_noon.AddMinutes(11)));
    }

    [Fact]
    public void LastSyncTime_AfterAPartlyStoredBatch_DoesNotAdvance()
    {
        var floor = new LastSyncTracker();
        floor.SetLastSync(s_noon);
        floor.BeginBatch(s_noon.AddMinutes(1));
        floor.EndBatch(s_noon.AddMinutes(1), hasMoreBatches: true, areAllScansConfirmed: false);
        floor.BeginBatch(s_noon.AddMinutes(2));
        floor.EndBatch(s_noon.AddMinutes(2), hasMoreBatches: false, areAllScansConfirmed: true);
        Assert.Equal(s_noon, floor.BeginBatch(s_noon.AddMinutes(3)));
    }

    private static DateTimeOffset CreateRandomTime(Random random) =>
        new(random.NextInt64(DateTimeOffset.MaxValue.Ticks), TimeSpan.Zero);
}
