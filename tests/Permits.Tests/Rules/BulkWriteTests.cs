namespace Actors.Permits.Tests.Rules;

public sealed class BulkWriteTests : IDisposable
{
    private readonly SqliteHarness _storage = new();
    private readonly List<int> _progress = [];

    private BulkWriteSize Size => _storage.GetService<BulkWriteSize>();

    [Fact]
    public async Task Write_DoorsBeginToScanAndStop_MakesTheBatchesSmallMeanwhile()
    {
        var sizes = new List<int>();

        await BulkWrite.RunAsync(Size, 100_000, _progress.Add, async bulk =>
        {
            await bulk.WriteAsync(new int[100_000], WriteAsync);
            return true;
        });

        Assert.Equal([5_000, 200, 200, 5_000], sizes.Take(4));
        Assert.Equal([5_000, 5_200, 5_400, 10_400], _progress.Take(4));
        Assert.Equal(100_000, sizes.Sum());

        Task WriteAsync(int[] batch)
        {
            sizes.Add(batch.Length);
            if (sizes.Count == 1)
            {
                Size.RecordScan();
            }

            _storage.Clock.Advance(BulkWriteSize.QuietPeriod / 3);
            return Task.CompletedTask;
        }
    }

    [Fact]
    public async Task CallEach_WhileDoorsScan_CallsFewAtOnceAndKeepsTheOrder()
    {
        var rows = Enumerable.Range(0, 150).ToList();
        Size.RecordScan();

        var results = await BulkWrite.RunAsync(Size, rows.Count, _progress.Add, bulk =>
            bulk.CallEachAsync(rows, row => Task.FromResult(row))
        );

        Assert.Equal(rows, results);
        Assert.Equal([64, 128, 150], _progress);
    }

    [Fact]
    public async Task CallEach_OutageInTheSecondBatch_StopsAndCountsTheFirst()
    {
        var rows = Enumerable.Range(0, 500).ToList();
        var called = 0;

        var exception = await Assert.ThrowsAsync<BulkWriteInterruptedException>(() =>
            BulkWrite.RunAsync(Size, rows.Count, progress: null, bulk => bulk.CallEachAsync(rows, CallAsync))
        );

        Assert.Equal((200, 500, 400), (exception.Saved, exception.Total, called));

        Task<int> CallAsync(int row)
        {
            called++;
            return row == 300 ? Task.FromException<int>(new TimeoutException()) : Task.FromResult(row);
        }
    }

    [Fact]
    public async Task Run_ErrorThatIsNoOutage_IsNotReportedAsOne() =>
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            BulkWrite.RunAsync(Size, 1, progress: null, _ => Task.FromException<int>(new InvalidOperationException()))
        );

    public void Dispose() => _storage.Dispose();
}
