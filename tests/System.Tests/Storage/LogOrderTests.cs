using Actors.Platform.Tests.Stores;
using Actors.Webhooks;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Tests the scan log's counter per campaign.</summary>
public sealed class LogOrderTests : IDisposable
{
    private const string Hook = "crm";

    private readonly PostgresHarness _storage = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ITallyLog Log => _storage.GetService<ITallyLog>();

    private Tables Tables => _storage.GetService<Tables>();

    public void Dispose() => _storage.Dispose();

    [Fact]
    public async Task Append_WhileACommitOfAnotherCampaignIsSlow_DoesNotWaitForIt()
    {
        await EnterAsync("slow");
        await using var other = await BeginTransactionAsync(
            "UPDATE log_head SET place = place WHERE name = 'log:slow'"
        );
        var waiting = new List<Task>();

        // On a busy machine, the blocked append can time out first. With one queue for both, it would always end first.
        await Poll.UntilAsync(OvertakeAsync, Cancellation);

        await other.ExecuteAsync("COMMIT");
        await Record.ExceptionAsync(() => Task.WhenAll(waiting));
        Assert.NotNull(await Log.AppendAsync(SampleScanLogRows.Create(campaign: "slow")));

        async Task<bool> OvertakeAsync()
        {
            var slow = Log.AppendAsync(SampleScanLogRows.Create(campaign: "slow"));
            waiting.Add(slow);
            await WaitUntilBlockedAsync(slow);
            await EnterAsync("fast");
            return !slow.IsCompleted;
        }
    }

    [Fact]
    public async Task Append_AfterARestoreFromSqlite_ContinuesAboveItsCounterEvenIfTheClockIsBehind()
    {
        var restoredEnd = LogPositionCounter.GetPositionAt(_storage.Clock.GetUtcNow().AddDays(1));
        await Tables.WriteAsync(
            "UPDATE log_head SET place = @restoredEnd WHERE name = 'log'",
            new { restoredEnd },
            Cancellation
        );

        Assert.Equal(restoredEnd + 1, (await EnterAsync("expo")).Position);
        Assert.Equal(restoredEnd + 1, (await EnterAsync("gala")).Position);
    }

    [Fact]
    public async Task WebhookAndIndexer_WhenACampaignCommitsBelowAnothersPosition_NoticeTheScan()
    {
        await AddWebhookAsync();
        var now = _storage.Clock.GetUtcNow();
        _storage.Clock.Advance(TimeSpan.FromHours(1));
        var early = await EnterAsync("fast");
        Assert.Equal(early.Certificate, Assert.Single(await QueueScansAsync()));
        var logVersion = await _storage.GetService<IWebhookFeed>().GetLogVersionAsync(Cancellation);

        _storage.Clock.AdjustTime(now);
        var late = await EnterAsync("slow");

        Assert.True(late.Position < early.Position);
        Assert.NotEqual(logVersion, await _storage.GetService<IWebhookFeed>().GetLogVersionAsync(Cancellation));
        _storage.Clock.Advance(ChangedCampaigns.MaxScanDelay);
        Assert.Contains("slow", _storage.GetService<ChangedCampaigns>().TakeDue());
        Assert.Equal(late.Certificate, Assert.Single(await QueueScansAsync()));
    }

    private Task<TallyRow> EnterAsync(string campaign) =>
        new SampleScans(_storage) { Campaign = campaign }.EnterAsync(Guid.NewGuid());

    private async Task AddWebhookAsync()
    {
        var hook = new Webhook(Hook, Hook, "https://example.org", WebhookEventTypes.FirstEntry, "", "secret", "");
        Assert.True(await _storage.GetService<WebhookStore>().AddAsync(hook, Cancellation));
    }

    private async Task<List<Guid>> QueueScansAsync() =>
        (await WebhookScans.QueueAsync(_storage, Hook, limit: 2, field: "certificate")).ConvertAll(Guid.Parse);

    private async Task<NpgsqlConnection> BeginTransactionAsync(string sql)
    {
        var connection = new NpgsqlConnection(_storage.ConnectionString + ";Pooling=false");
        await connection.OpenAsync(Cancellation);
        await connection.ExecuteAsync($"BEGIN; {sql}");
        return connection;
    }

    private Task WaitUntilBlockedAsync(Task append) =>
        Poll.UntilAsync(
            async () =>
                append.IsCompleted
                || await Tables.FindAsync<bool>(
                    "SELECT true FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'",
                    parameters: null,
                    Cancellation
                ),
            Cancellation
        );
}
