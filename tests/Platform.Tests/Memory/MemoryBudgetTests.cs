namespace Actors.Platform.Tests.Memory;

public sealed class MemoryBudgetTests
{
    [Theory]
    [InlineData(64, 2_000)]
    [InlineData(384, 9_830)]
    [InlineData(256 * 1_024, 50_000)]
    public void ForHeap_OfAnySize_AllowsActivationsWithinFixedLimits(long heapMegabytes, int expected) =>
        Assert.Equal(expected, MemoryBudget.ForHeap(heapMegabytes << 20).MaxActivations);

    [Theory]
    [InlineData(64, 16_384)]
    [InlineData(384, 78_643)]
    [InlineData(256 * 1_024, 131_072)]
    public void ForHeap_OfAnySize_AllowsLogTailRowsWithinFixedLimits(long heapMegabytes, int expected) =>
        Assert.Equal(expected, LogTailCache.GetMaxRows(MemoryBudget.ForHeap(heapMegabytes << 20)));
}
