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
    [Alias("test-mail"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<Finding> TestMailAsync(string address);
}
