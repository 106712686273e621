namespace Actors.Printing;

/// <summary>Tracks in memory which connection a terminal has, and whether it is still active.</summary>
internal sealed class TerminalLease(TimeProvider time)
{
    /// <summary>
    /// How long a connection stays active without renewal. The lease runs out if, for example, the API process crashes.
    /// </summary>
    private static readonly TimeSpan s_connectionLeaseDuration = TimeSpan.FromSeconds(90);

    /// <summary>The latest connection, even if its lease has run out, or null.</summary>
    public TerminalConnection? Connection { get; set; }

    /// <summary>The connection while its lease lasts, or null.</summary>
    public TerminalConnection? Active =>
        time.GetUtcNow() - Connection?.RenewedAt < s_connectionLeaseDuration ? Connection : null;

    public bool IsConnected => Active is not null;

    /// <summary>Returns whether the terminal has given no sign of life for as long as a lease lasts.</summary>
    /// <param name="seenAt">The stored time, because a new activation knows no connection yet.</param>
    public bool HasLapsed(DateTimeOffset? seenAt) =>
        time.GetUtcNow() - (Connection?.RenewedAt ?? seenAt) >= s_connectionLeaseDuration;

    /// <remarks>
    /// A new activation knows no connection until the next renewal. It must accept reports meanwhile, because the
    /// terminal sends each of them only once.
    /// </remarks>
    public bool HasOtherConnection(Guid connection) => Connection is not null && Connection.Id != connection;

    /// <remarks>A print-api terminal never acknowledges a job, so assume that a connected one already has it.</remarks>
    public bool MayBeAtPrintApiTerminal(StoredQueueItem job) =>
        job.IsPlain || job.IsLookup || !job.Fetched.IsEmpty || Active is { Abilities.Acknowledges: false };
}

/// <summary>
/// A terminal's active connection. It is kept only in memory, and expires unless the API process renews it.
/// </summary>
internal sealed record TerminalConnection(Guid Id, ITerminalObserver Observer)
{
    public required TerminalAbilities Abilities { get; set; }

    public required DateTimeOffset RenewedAt { get; set; }

    /// <summary>When the pending jobs and commands were last sent to the terminal.</summary>
    public DateTimeOffset ItemsSentAt { get; set; }

    public required JobSpacing Spacing { get; init; }

    /// <summary>
    /// The ID of a newer connection, which replaces this one unless the terminal answers a ping here.
    /// </summary>
    public Guid? CompetingConnectionId { get; set; }

    /// <summary>Whether the terminal has answered the latest ping on this connection.</summary>
    public bool HasAnsweredPing { get; set; }
}
