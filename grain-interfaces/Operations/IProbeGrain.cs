namespace Actors.Operations;

/// <summary>
/// Tests external services with the settings and network of the silo that hosts the activation. The grain is stateless,
/// so any key can be used.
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

    /// <summary>Checks that each BigBlueButton server is reachable and accepts its secret.</summary>
    [Alias("test-bbb"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<ImmutableArray<Finding>> TestBbbAsync();
}

/// <summary>The result of a health check or a connection test.</summary>
/// <param name="Subject">What was checked: a status category, a process or a device.</param>
/// <param name="Remedy">The recommended action, or null.</param>
/// <param name="Detail">Untranslated technical details, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.operations.finding")]
public sealed record Finding(
    string Subject,
    FindingLevel Level,
    Bilingual Message,
    Bilingual? Remedy = null,
    string? Detail = null
);

/// <summary>A text in English and in French.</summary>
[GenerateSerializer, Immutable, Alias("actors.operations.bilingual")]
public sealed record Bilingual(string En, string Fr);

/// <summary>The severity of a finding, in ascending order.</summary>
[GenerateSerializer, Alias("actors.operations.finding-level")]
public enum FindingLevel
{
    Ok,
    Warning,
    Error,
}
