namespace Actors.Api.Operations;

/// <summary>The health of the system.</summary>
/// <param name="Processes">The known processes, starting with the one that handled the request.</param>
/// <param name="GrainsAnswer">Whether a test call to a grain succeeded.</param>
/// <param name="WriteProblem">Why the database is not writable, or null if it is.</param>
/// <param name="Stored">
/// The database size, queue lengths and last backup, or null if the database cannot be read.
/// </param>
internal sealed record StatusReport(
    DateTimeOffset At,
    IReadOnlyList<ProcessInfo> Processes,
    bool GrainsAnswer,
    string? WriteProblem,
    StoredStatus? Stored
)
{
    /// <summary>When the certificate that signs Wallet passes expires, or null if there is none.</summary>
    public DateTimeOffset? WalletCertificateExpiresAt { get; init; }

    /// <summary>The state of Redis, or null if the installation does not use it.</summary>
    public RedisStatus? Redis { get; init; }

    /// <summary>
    /// The detected problems, most severe first. Empty if the system is healthy. A finding's subject is
    /// <c>processes</c>, <c>storage</c>, <c>queues</c>, <c>backup</c>, <c>readers</c>, <c>terminals</c>,
    /// <c>converter</c>, <c>proxy</c> or <c>privacy</c>.
    /// </summary>
    public IReadOnlyList<Finding> Findings =>
        [.. StatusRules.Evaluate(this).OrderByDescending(finding => finding.Level)];

    /// <summary>The modules that are switched off, about which there are no findings.</summary>
    internal ImmutableArray<ProductModule> DisabledModules { get; init; } = [];

    /// <summary>What the document converter of this process lacks.</summary>
    internal ImmutableArray<Printing.ConverterGap> ConverterGaps { get; init; } = [];

    /// <summary>The proxy's mistakes in the API request for this report. Only its caller sees them.</summary>
    internal ProxyCheck RequestProxyCheck { get; init; } = new();

    internal bool Shows(ProductModule productModule) => !DisabledModules.Contains(productModule);
}
