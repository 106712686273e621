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
        Assert.Equal("smtp", (await store.ListSettingsAsync(Cancellation))["a-1"][0].Value);
        Assert.True(await store.DeleteAsync("a-1", Cancellation));
        Assert.Null(await store.ReadSettingsAsync("a-1", Cancellation));
    }

    [Fact]
    public async Task FindingPeriods_FromSeveralProcessesAndRestarts_AreJoinedUntilTheyEnd()
    {
        var store = Storage.GetService<FindingPeriodStore>();

        await store.SaveAsync([CreatePeriod("a", 0, 0, hasEnded: false)], Cancellation);
        await store.SaveAsync([CreatePeriod("a", 30, 40, hasEnded: true)], Cancellation);
        await store.SaveAsync([CreatePeriod("a", 1, 35, hasEnded: false)], Cancellation);
        FindingPeriod[] later = [CreatePeriod("a", 50, 55, hasEnded: true), CreatePeriod("a", 70, 70, hasEnded: false)];
        await store.SaveAsync(later, Cancellation);
        await store.SaveAsync(later, Cancellation);

        var periods = await store.ListAsync(Cancellation);
        Assert.Equal(
            [
                (AtMinute(70), AtMinute(70), false),
                (AtMinute(50), AtMinute(55), true),
                (AtMinute(0), AtMinute(40), true),
            ],
            periods.Select(period => (period.StartedAt, period.SeenAt, period.HasEnded))
        );
        Assert.Equal("Stockage", periods[0].Message.Fr);
    }

    [Fact]
    public async Task FindingPeriods_AfterACleanUp_AreBoundedInNumberAndAge()
    {
        var store = Storage.GetService<FindingPeriodStore>();
        foreach (var minutes in Enumerable.Range(0, FindingPeriodStore.MaxCount + 2).Chunk(100))
        {
            await store.SaveAsync(minutes.Select(i => CreatePeriod($"{i}", i, i, hasEnded: false)), Cancellation);
        }

        await store.DeleteOldAsync(AtMinute(600), Cancellation);
        await store.EndAbandonedAsync(AtMinute(3), AtMinute(600), Cancellation);
        var count = await Storage
            .GetService<Tables>()
            .FindAsync<int>("SELECT count(*) FROM finding_period", parameters: null, Cancellation);
        Assert.Equal(FindingPeriodStore.MaxCount, count);
        Assert.Equal("2", Assert.Single(await store.ListAsync(Cancellation), period => period.HasEnded).Key);

        await store.DeleteOldAsync(AtMinute(501) + FindingPeriodStore.MaxAge, Cancellation);
        Assert.Equal("501", Assert.Single(await store.ListAsync(Cancellation)).Key);
    }

    [Fact]
    public async Task FindingPeriods_FromAClockThatWasAhead_EndAndHideNoLaterOne()
    {
        const int NextYear = 600_000;
        var store = Storage.GetService<FindingPeriodStore>();
        await store.SaveAsync([CreatePeriod("a", NextYear, NextYear, hasEnded: false)], Cancellation);

        await store.SaveAsync([CreatePeriod("a", 10, 10, hasEnded: false)], Cancellation);
        await store.EndAbandonedAsync(AtMinute(10), AtMinute(10), Cancellation);

        var periods = await store.ListAsync(Cancellation);
        Assert.Equal(
            [(AtMinute(NextYear), true), (AtMinute(10), false)],
            periods.Select(period => (period.StartedAt, period.HasEnded))
        );
    }

    private static DateTimeOffset AtMinute(int minute) => DateTimeOffset.UnixEpoch.AddYears(56).AddMinutes(minute);

    private static FindingPeriod CreatePeriod(string key, int start, int seen, bool hasEnded) =>
        new(
            key,
            "storage",
            FindingLevel.Error,
            Findings.Create("", FindingLevel.Error, Translatable("Storage")).Message,
            Detail: null,
            AtMinute(start),
            AtMinute(seen),
            hasEnded
        );
}
