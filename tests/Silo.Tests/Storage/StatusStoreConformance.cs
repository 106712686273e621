using Actors.Operations;

namespace Actors.Silo.Tests.Storage;

public abstract class StatusStoreConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    [Fact]
    public async Task Queues_AreCounted_AndTheLastBackupIsKept()
    {
        var (store, mails, now) = (
            Storage.Service<StatusStore>(),
            Storage.Service<MailStore>(),
            Storage.Clock.GetUtcNow()
        );
        foreach (
            var (id, hours) in new[]
            {
                ("new", 0),
                ("late", 1),
                ("again", 1),
                ("refused", 1),
                ("refused long ago", 25),
                ("sent", 1),
            }
        )
        {
            await mails.EnqueueAsync(id, [1], now.AddHours(-hours), Cancel);
        }

        await mails.MarkFailedAsync("again", "451", now.AddMinutes(1), Cancel);
        await mails.MarkFailedAsync("refused", "550", retryAt: null, Cancel);
        await mails.MarkFailedAsync("refused long ago", "550", retryAt: null, Cancel);
        await mails.MarkSentAsync("sent", Cancel);
        await store.RecordBackupAsync("ada", Cancel);
        await store.RecordBackupAsync("grace", Cancel);

        Assert.Equal(new(3, 1, 1, 1), await store.ReadMailAsync(Cancel));
        Assert.Equal(new(0, 0, 0, null), await store.ReadPushAsync(Cancel));
        Assert.Equal(new(now, "grace"), await store.ReadBackupAsync(Cancel));
    }

    [Fact]
    public async Task Process_IsReplacedByItsNextReport_AndDeleted()
    {
        var (store, now) = (Storage.Service<ProcessStore>(), Storage.Clock.GetUtcNow());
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
        await store.WriteAsync(process with { Version = "0.9" }, [], Cancel);
        await store.WriteAsync(process, [new("Mail:Host", "smtp", [])], Cancel);

        Assert.Equal([process], await store.ListAsync(Cancel));
        Assert.Equal("smtp", (await store.ReadSettingsAsync("a-1", Cancel))![0].Value);
        Assert.True(await store.DeleteAsync("a-1", Cancel));
        Assert.Null(await store.ReadSettingsAsync("a-1", Cancel));
    }
}
