namespace Actors.Operations;

/// <summary>Tries the outside world with the settings and the network of the silo that it is on. It has no state: any key will do.</summary>
[Alias("actors.operations.probe")]
public interface IProbeGrain : IGrainWithStringKey
{
    /// <summary>Answers without touching the database.</summary>
    [Alias("ping")]
    Task PingAsync();

    /// <summary>Hands a mail to the mail server, once and past the queue.</summary>
    [Alias("test-mail"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<Finding> TestMailAsync(string address);

    /// <summary>Asks each BigBlueButton server.</summary>
    [Alias("test-bbb"), ResponseTimeout("00:00:40"), AtMostOnce]
    Task<ImmutableArray<Finding>> TestBbbAsync();
}

/// <summary>What a check or a test found.</summary>
/// <param name="Subject">What was checked: a part of the service, a process, a server or a device.</param>
/// <param name="Remedy">What to do, or null.</param>
/// <param name="Detail">The technical reason, not translated; or null.</param>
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

/// <summary>How serious a finding is, the worst last.</summary>
[GenerateSerializer, Alias("actors.operations.finding-level")]
public enum FindingLevel
{
    Ok,
    Warning,
    Error,
}
