using Actors.Silo.Tests.Storage;
using Actors.Silo.Tests.Tallying;
using Actors.Webhooks;
using Dapper;
using Npgsql;

namespace Actors.SystemTests.Storage;

/// <summary>Tests the scan log's counter per campaign, and the change to it from the shared counter (ADR 69).</summary>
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
        await SplitAsync();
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
    public async Task Append_WhileTheCounterIsBeingSplit_UsesTheCampaignsCounter()
    {
        var before = await EnterAsync("expo");
        await using var other = await BeginTransactionAsync(ScanLogCounters.SplitSql);
        var waiting = AppendUntilUnblockedAsync();
        await WaitUntilBlockedAsync(waiting);

        await other.ExecuteAsync("COMMIT");

        Assert.Equal(before.Position + 1, await waiting);
        Assert.Equal(before.Position, await Log.GetLastPositionAsync("gala", Cancellation));

        async Task<long?> AppendUntilUnblockedAsync()
        {
            while (true)
            {
                try
                {
                    return await Log.AppendAsync(SampleScanLogRows.Create());
                }
                catch (DependencyUnavailableException exception)
                    when (exception.InnerException
                            is PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable }
                    )
                {
                    // The machine is so busy that the lock timed out before the test could commit.
                }
            }
        }
    }

    [Fact]
    public async Task Read_WhileVersion010WritesToo_SharesItsCounterAndSeesItsRows()
    {
        var first = await EnterAsync("expo");
        var legacy = await AppendAsVersion010Async("expo");
        var last = await EnterAsync("expo");

        var page = await Log.ReadAsync("expo", first.Position, 10, Cancellation);

        Assert.Equal([legacy, last.Certificate], page.Events.Select(logged => logged.CertificateId));
        Assert.Equal(
            last.Position,
            await Tables.FindAsync<long>(LogPositionCounter.ScanLog.SelectSql, null, Cancellation)
        );
    }

    [Fact]
    public async Task Append_ByVersion010AfterTheSplit_IsRejected()
    {
        await SplitAsync();

        var exception = await Assert.ThrowsAsync<RowRefusedException>(() => AppendAsVersion010Async("expo"));

        Assert.Contains("upgrade_this_silo", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cursors_FromBeforeTheSplit_MissNoScanEvenIfTheClockGoesBack()
    {
        await AddWebhookAsync();
        var delivered = await EnterAsync("a");
        var phoneCursor = (await EnterAsync("b")).Position;

        // This is how version 0.1.0 records that it has queued the scans so far.
        await Tables.WriteAsync("UPDATE webhook SET tally_cursor = @phoneCursor", new { phoneCursor }, Cancellation);
        Guid[] expected = [await AppendAsVersion010Async("a"), (await EnterAsync("c")).Certificate];
        await SplitAsync();
        _storage.Clock.AdjustTime(_storage.Clock.GetUtcNow() - TimeSpan.FromDays(1));
        foreach (var campaign in (string[])["a", "b", "new"])
        {
            expected = [.. expected, (await EnterAsync(campaign)).Certificate];
        }

        var queued = await QueueScansAsync();
        var page = await Log.ReadSinceAsync("b", phoneCursor, 10, DateTimeOffset.UnixEpoch, LogSource.Cache);

        Assert.Equal(expected.Order(), queued.Order());
        Assert.DoesNotContain(delivered.Certificate, queued);
        Assert.Equal(expected[3], Assert.Single(page.Events).CertificateId);
    }

    [Fact]
    public async Task WebhookAndIndexer_WhenACampaignCommitsBelowAnothersPosition_NoticeTheScan()
    {
        await SplitAsync();
        await AddWebhookAsync();
        var now = _storage.Clock.GetUtcNow();
        _storage.Clock.Advance(TimeSpan.FromHours(1));
        var early = await EnterAsync("fast");
        Assert.Equal(early.Certificate, Assert.Single(await QueueScansAsync()));
        var backlog = _storage.GetService<AttendanceBacklog>();
        var indexed = await backlog.GetNewestPositionsAsync(Cancellation);
        var logVersion = await _storage.GetService<TallyEvents>().GetLogVersionAsync(Cancellation);

        _storage.Clock.AdjustTime(now);
        var late = await EnterAsync("slow");

        Assert.True(late.Position < early.Position);
        Assert.NotEqual(logVersion, await _storage.GetService<TallyEvents>().GetLogVersionAsync(Cancellation));
        Assert.NotEqual(indexed, await backlog.GetNewestPositionsAsync(Cancellation));
        Assert.Equal(late.Certificate, Assert.Single(await QueueScansAsync()));
    }

    private Task<TallyRow> EnterAsync(string campaign) =>
        new SampleScans(_storage) { Campaign = campaign }.EnterAsync(Guid.NewGuid());

    private async Task SplitAsync() =>
        await Tables.WriteAsync(ScanLogCounters.SplitSql, parameters: null, Cancellation);

    private async Task AddWebhookAsync()
    {
        var hook = new Webhook(Hook, Hook, "https://example.org", WebhookEventTypes.FirstEntry, "", "secret", "");
        Assert.True(await _storage.GetService<WebhookStore>().AddAsync(hook, Cancellation));
    }

    private async Task<List<Guid>> QueueScansAsync() =>
        (await WebhookScans.QueueAsync(_storage, Hook, limit: 2, field: "certificate")).ConvertAll(Guid.Parse);

    /// <summary>Stores a first entry with the statements of version 0.1.0, and returns its certificate.</summary>
    private async Task<Guid> AppendAsVersion010Async(string campaign)
    {
        var certificate = Guid.NewGuid();
        await Tables.WriteAsync(
            $"""
            {LogPositionCounter.ScanLog.AdvanceSql};
            INSERT INTO tally_event (campaign, id, certificate, number, event_id, type, reader, reader_name, offline,
              reader_time, clock_offset, received_at, time, outcome)
            VALUES (@campaign, ({LogPositionCounter.ScanLog.SelectSql}), @certificate, 1, gen_random_uuid(),
              {(int)TallyEventType.Seen}, gen_random_uuid(), 'Door', false, @time, 0, @time, @time,
              {(int)ScanOutcome.First})
            """,
            new
            {
                campaign,
                certificate,
                now = LogPositionCounter.GetPositionAt(_storage.Clock.GetUtcNow()),
                count = 1L,
                time = _storage.Clock.GetUtcNow(),
            },
            Cancellation
        );
        return certificate;
    }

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
