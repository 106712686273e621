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
    public async Task Write_OutageInTheSecondBatch_StopsAndCountsTheFirst()
    {
        var batchCount = 0;

        var exception = await Assert.ThrowsAsync<BulkWriteInterruptedException>(() =>
            BulkWrite.RunAsync(Size, 500, progress: null, async bulk =>
            {
                await bulk.WriteAsync(new int[500], _ => WriteAsync());
                return true;
            })
        );

        Assert.Equal((200, 500, 2), (exception.Saved, exception.Total, batchCount));

        Task WriteAsync()
        {
            batchCount++;
            return batchCount == 2 ? Task.FromException(new TimeoutException()) : Task.CompletedTask;
        }
    }

    [Fact]
    public async Task Run_ErrorThatIsNoOutage_IsNotReportedAsOne() =>
        await Assert.ThrowsAsync<InvalidOperationException>(() =>
            BulkWrite.RunAsync(Size, 1, progress: null, _ => Task.FromException<int>(new InvalidOperationException()))
        );

    public void Dispose() => _storage.Dispose();
}
