namespace Actors.Tallying.Ticketing;

/// <summary>Decides how many tickets an import, or the indexing after it, writes in one transaction (ADR 92).</summary>
/// <remarks>
/// SQLite writes every changed page at each commit, and random keys change most pages of an index. Few large
/// transactions therefore write far less, but a scan waits for the running one. PostgreSQL has neither effect.
/// </remarks>
public sealed class BulkWriteSize(Tables tables, ChangedCampaigns changed)
{
    public const int Small = 200;
    public const int Large = 5_000;

    internal static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(30);

    public int Current => tables.IsPostgres || changed.HasScansWithin(QuietPeriod) ? Small : Large;
}
