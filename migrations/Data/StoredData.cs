namespace Actors.Migrations;

/// <summary>Everything that an installation has stored, as a step sees it.</summary>
internal sealed class StoredData : Database
{
    private readonly HashSet<string> _rebuilds = new(StringComparer.Ordinal);

    public StoredData(DbConnection connection, IUpgradeHost host)
        : base(connection)
    {
        Host = host;
        Now = host.Time.GetUtcNow();
        States = new(this, host);
        Reminders = new(this);
    }

    /// <summary>The secrets and the uploads. Files are outside the transaction, so a step may only add them.</summary>
    public IUpgradeHost Host { get; }

    /// <summary>When the upgrade began.</summary>
    public DateTimeOffset Now { get; }

    public GrainStates States { get; }

    public Reminders Reminders { get; }

    public IReadOnlySet<string> Rebuilds => _rebuilds;

    /// <summary>Asks today's code to rebuild derived data after the last step, in the same transaction.</summary>
    /// <param name="name">The name under which a module has registered the rebuild.</param>
    public void RequestRebuild(string name) => _rebuilds.Add(name);
}
