namespace Actors.Api.Operations;

/// <summary>
/// One concern of the system status: it adds its facts to the report, and detects problems in them. Register it as a
/// singleton <see cref="StatusCheck"/>, and override only what it needs.
/// </summary>
/// <param name="order">The position among the checks, for reading and for display. Lower comes first.</param>
/// <param name="product">The module whose switch hides the findings, or null for a check of the platform.</param>
public abstract class StatusCheck(int order, ProductModule? product = null)
{
    public int Order => order;

    public ProductModule? Product => product;

    /// <summary>Whether its findings are emailed to the administrators. Those about mail are not.</summary>
    public virtual bool IsEmailed => true;

    /// <summary>
    /// Whether the history keeps the values in its messages. They must then never name a person or a record.
    /// </summary>
    public virtual bool KeepsNames => false;

    /// <summary>The figures to publish as metrics.</summary>
    public virtual IEnumerable<StatusGauge> Gauges => [];

    /// <summary>Adds facts from the database. If this fails or times out, the database is reported as down.</summary>
    public virtual Task<StoredStatus> ReadStoredAsync(StoredStatus stored, CancellationToken cancellationToken) =>
        Task.FromResult(stored);

    /// <summary>Adds facts that this process has in memory. It also runs while the database is down.</summary>
    public virtual StatusReport ReadLocal(StatusReport status) => status;

    /// <summary>Removes what the caller may not see, or adds what is too costly to poll for metrics.</summary>
    public virtual Task<StatusReport> PrepareForAsync(Caller caller, StatusReport status) => Task.FromResult(status);

    /// <summary>Returns the problems that the report shows, each with a remedy. It does no I/O.</summary>
    public virtual IEnumerable<Finding> Evaluate(StatusReport status) =>
        status.Stored is { } stored ? EvaluateStored(status, stored) : [];

    /// <summary>Returns a row for the status page's list of queues, or null.</summary>
    public virtual StatusRow? DescribeQueue(StoredStatus? stored) => null;

    /// <summary>Returns an additional card for the status page, or null.</summary>
    public virtual StatusCard? DescribeCard(StatusReport status) => null;

    /// <summary>
    /// Like <see cref="Evaluate"/>, for a check that has nothing to report while the database is down.
    /// </summary>
    protected virtual IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) => [];

    protected static string FormatUtc(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture);
}

/// <summary>A metric that is derived from the stored status.</summary>
public sealed record StatusGauge(string Name, string Description, Func<StoredStatus, long> Read);

/// <summary>A row on the status page.</summary>
/// <param name="Counts">Texts such as "3 waiting". Empty if the database is down.</param>
public sealed record StatusRow(LocalizableText Label, IReadOnlyList<LocalizableText> Counts);

/// <summary>A card on the status page, with advice about things that are not faults.</summary>
public sealed record StatusCard(
    LocalizableText Title,
    IReadOnlyList<(LocalizableText Message, LocalizableText Remedy)> Notes
);
