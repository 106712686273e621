namespace Actors.Operations;

/// <summary>
/// Tests the connections to external services from the silo that hosts this grain. The grain is stateless, so any key
/// can be used.
/// </summary>
[Alias("actors.operations.probe")]
public interface IProbeGrain : IGrainWithStringKey
{
    /// <summary>Returns immediately, without accessing the database.</summary>
    [Alias("ping"), Idempotent]
    Task PingAsync();

    /// <summary>Sends a test email directly to the mail server, bypassing the queue and without retries.</summary>
    /// <param name="isConfiguredInApi">Whether the calling API process has a mail server in its configuration.</param>
    [Alias("test-mail"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<Finding> TestMailAsync(string address, bool isConfiguredInApi);

    /// <summary>Returns the active silos, without accessing the database.</summary>
    [Alias("list-silos"), Idempotent]
    Task<ImmutableArray<SiloAddress>> ListSilosAsync();

    /// <summary>Returns when this silo's grains have had to wait long for the database.</summary>
    /// <param name="maxAge">Waits that ended longer ago are left out.</param>
    [Alias("list-database-waits"), Idempotent]
    Task<ImmutableArray<DatabaseWait>> ListDatabaseWaitsAsync(TimeSpan maxAge);
}
