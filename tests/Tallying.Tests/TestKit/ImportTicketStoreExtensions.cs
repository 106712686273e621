namespace Actors.Tallying.Tests;

internal static class ImportTicketStoreExtensions
{
    /// <summary>Returns the baselines of a campaign, by certificate.</summary>
    public static async Task<Dictionary<Guid, string>> ListBaselinesAsync(
        this ImportTicketStore store,
        string campaign,
        CancellationToken cancellationToken
    )
    {
        var rows = await store.ReadAllAsync(campaign, cancellationToken).ToListAsync(cancellationToken);
        return rows.Where(row => row.Baseline is not null)
            .ToDictionary(row => row.Certificate.Id, row => row.Baseline!);
    }
}
