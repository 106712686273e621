using System.Text.Json.Serialization;

namespace Actors.Api.Operations;

/// <summary>The health of the system.</summary>
/// <param name="Processes">The known processes, starting with the one that handled the request.</param>
/// <param name="GrainsAnswer">Whether a test call to a grain succeeded.</param>
/// <param name="WriteProblem">Why the database is not writable, or null if it is.</param>
/// <param name="Stored">
/// The database size, queue lengths and last backup, or null if the database cannot be read.
/// </param>
public sealed record StatusReport(
    DateTimeOffset At,
    IReadOnlyList<ProcessInfo> Processes,
    bool GrainsAnswer,
    string? WriteProblem,
    StoredStatus? Stored
) : ExtensibleResponse
{
    /// <summary>The state of Redis, or null if the installation does not use it.</summary>
    public RedisStatus? Redis { get; init; }

    /// <summary>
    /// The detected problems, most severe first. Empty if the system is healthy. A finding's subject is
    /// <c>processes</c>, <c>storage</c>, <c>requests</c>, <c>clock</c>, <c>https</c>, <c>queues</c>, <c>backup</c>,
    /// <c>tokens</c>, <c>proxy</c>, <c>privacy</c>, or one that a module adds.
    /// </summary>
    public IReadOnlyList<Finding> Findings =>
        [.. Checks.Where(Shows).SelectMany(check => check.Evaluate(this)).OrderByDescending(finding => finding.Level)];

    /// <summary>The modules that are switched off, about which there are no findings.</summary>
    internal ImmutableArray<ProductModule> DisabledModules { get; init; } = [];

    /// <summary>The proxy's mistakes in the API request for this report. Only its caller sees them.</summary>
    internal ProxyCheck RequestProxyCheck { get; init; } = new();

    /// <summary>Null unless the embedded database is damaged.</summary>
    internal DatabaseDamage? Damage { get; init; }

    /// <summary>Why the last backup that Actors attempted failed, or null.</summary>
    internal string? BackupProblem { get; init; }

    /// <summary>What the embedded database has left on the machine of a process that uses PostgreSQL.</summary>
    internal IReadOnlyList<string> FormerDataPaths { get; init; } = [];

    /// <summary>Null unless most browsers and phones disagree with the clock of this process.</summary>
    internal DeviceTime? DeviceTime { get; init; }

    /// <summary>The TLS certificates that this process serves from files.</summary>
    internal IReadOnlyList<Https.CertificateState> Certificates { get; init; } = [];

    /// <inheritdoc cref="Https.AuthorityState"/>
    internal Https.AuthorityState Authority { get; init; } = new();

    /// <inheritdoc cref="LocalNetworkStatus.Warnings"/>
    internal IReadOnlyList<LocalizableText> LocalNetworkWarnings { get; init; } = [];

    /// <summary>The checks that made this report, in their order.</summary>
    [JsonIgnore]
    public IReadOnlyList<StatusCheck> Checks { get; init; } = [];

    internal bool IsStandalone => Processes[0].Role is ProcessRole.Standalone;

    internal IEnumerable<ProcessInfo> RunningProcesses =>
        Processes.Where(process => !process.HasMissedHeartbeatsAt(At));

    /// <summary>Returns false if the check belongs to a module that is switched off.</summary>
    public bool Shows(StatusCheck check) =>
        check.Product is not { } productModule || !DisabledModules.Contains(productModule);
}
