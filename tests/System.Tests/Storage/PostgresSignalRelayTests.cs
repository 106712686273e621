using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.SystemTests.Storage;

public sealed class PostgresSignalRelayTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Publish_BeforeAndAfterALostConnection_ReachesAnotherProcess()
    {
        using var storage = new PostgresHarness();
        var here = storage.GetService<Tables>();
        var there = storage.GetServiceOfAnotherProcess<Tables>();
        var signal = there.Signals["work"];
        var logger = NullLogger<PostgresSignalRelay>.Instance;
        using var sender = new PostgresSignalRelay(storage.GetService<PostgresDatabase>(), here, logger);
        using var receiver = new PostgresSignalRelay(
            storage.GetServiceOfAnotherProcess<PostgresDatabase>(),
            there,
            logger
        );
        await sender.StartAsync(Cancellation);
        await receiver.StartAsync(Cancellation);

        // Each new connection raises all signals, in case one was missed.
        await WaitForCountAsync(1);
        here.Signals.Publish("work");
        await WaitForCountAsync(2);

        // A repetition is delayed, but not dropped.
        here.Signals.Publish("work");
        await WaitForCountAsync(3);

        await here.ListAsync<bool>(
            """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND query LIKE 'LISTEN%'
            """,
            parameters: null,
            Cancellation
        );
        await WaitForCountAsync(4);
        here.Signals.Publish("work");
        await WaitForCountAsync(5);

        await sender.StopAsync(Cancellation);
        await receiver.StopAsync(Cancellation);
        Assert.Equal(5, signal.Count);

        Task WaitForCountAsync(int count) => Poll.UntilAsync(() => signal.Count >= count, Cancellation);
    }
}
