using Actors.Api.Importing;
using Actors.Api.Limits;
using Actors.Importing;

namespace Actors.Platform.Tests.Limits;

public sealed class ImportBudgetTests
{
    private const int LargeFileBytes = 31 << 20;
    private const int SmallFileBytes = 10_000;

    private readonly ImportBudget _budget = new(capacityBytes: 160 << 20);
    private readonly List<string> _closed = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task StartWork_BesideALargeFile_AdmitsASmallOne_AndALargeOneWaits()
    {
        using var first = Reserve("ann");
        using var small = Reserve("ann");
        using var second = Reserve("bob");
        await first.StartWorkAsync(LargeFileBytes, Cancellation);
        await small.StartWorkAsync(SmallFileBytes, Cancellation);

        var waiting = second.StartWorkAsync(LargeFileBytes, Cancellation);

        Assert.False(waiting.IsCompleted);
        first.Dispose();
        await waiting;
    }

    [Fact]
    public async Task StartWork_OnALargeFile_ClosesOnlyTheOtherLargePreviews()
    {
        using var small = await OpenPreviewAsync("ann", SmallFileBytes, rows: 100);
        using var large = await OpenPreviewAsync("bob", LargeFileBytes, rows: 100_000);
        using var another = await OpenPreviewAsync("eve", SmallFileBytes, rows: 100);
        await large.StartWorkAsync(LargeFileBytes, Cancellation);
        Pause(large, "bob", rows: 100_000);
        Assert.Empty(_closed);

        using var next = await OpenPreviewAsync("joe", LargeFileBytes, rows: 100_000);

        Assert.Equal(["bob"], _closed);
    }

    private ImportReservation Reserve(string user) => new(_budget, QueueCaller.ForAccount(user));

    private async Task<ImportReservation> OpenPreviewAsync(string user, int fileBytes, int rows)
    {
        var reservation = Reserve(user);
        await reservation.StartWorkAsync(fileBytes, Cancellation);
        Pause(reservation, user, rows);
        return reservation;
    }

    private void Pause(ImportReservation reservation, string user, int rows) =>
        reservation.Pause(Enumerable.Repeat(new SheetRow(line: 1, ["Ada"]), rows), () =>
        {
            _closed.Add(user);
            return Task.CompletedTask;
        });
}
