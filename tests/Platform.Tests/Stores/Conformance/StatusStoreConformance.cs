using Actors.Operations;

namespace Actors.Platform.Tests.Stores;

public abstract class StatusStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Status_ReportsQueueCountsAndTheLatestBackup()
    {
        var (store, mails, now) = (
            Storage.GetService<StatusStore>(),
            Storage.GetService<MailStore>(),
            Storage.Clock.GetUtcNow()
        );
        await mails.EnqueueAsync("refused long ago", [1], now, Cancellation);
        await mails.MarkFailedAsync("refused long ago", "550", retryAt: null, Cancellation);
        Storage.Clock.Advance(TimeSpan.FromHours(25));
        now = Storage.Clock.GetUtcNow();
        foreach (var (id, hours) in new[] { ("new", 0), ("late", 1), ("again", 1), ("refused", 1), ("sent", 1) })
        {
            await mails.EnqueueAsync(id, [1], now.AddHours(-hours), Cancellation);
        }

        await mails.MarkFailedAsync("again", "451", now.AddMinutes(1), Cancellation);
        await mails.MarkFailedAsync("refused", "550", retryAt: null, Cancellation);
        await mails.MarkSentAsync("sent", Cancellation);
        await store.RecordBackupAsync("ada", Cancellation);
        await store.RecordBackupAsync("grace", Cancellation);

        Assert.Equal(new(3, 1, 1, 1), await store.ReadMailQueueAsync(Cancellation));
        Assert.Equal(new(now, "grace"), await store.ReadLastBackupAsync(Cancellation));
    }

    [Fact]
    public async Task ProcessStatus_IsOverwrittenByANewerReport_AndCanBeDeleted()
    {
        var (store, now) = (Storage.GetService<ProcessStore>(), Storage.Clock.GetUtcNow());
        var process = new ProcessInfo(
            "a-1",
            ProcessRole.Silo,
            "a",
            "/data",
            "1.0",
            now,
            now,
            1,
            FreeBytes: null,
            SendsMail: true
        );
        await store.WriteAsync(process with { Version = "0.9" }, [], Cancellation);
        await store.WriteAsync(process, [new("Mail:Host", "smtp", [])], Cancellation);

        Assert.Equal([process], await store.ListAsync(Cancellation));
        Assert.Equal("smtp", (await store.ReadSettingsAsync("a-1", Cancellation))![0].Value);
        Assert.True(await store.DeleteAsync("a-1", Cancellation));
        Assert.Null(await store.ReadSettingsAsync("a-1", Cancellation));
    }
}
