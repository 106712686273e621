namespace Actors.ApiKit;

/// <summary>Joins stored certificates into a ticket, for tests that have no grains.</summary>
internal static class SampleLineage
{
    /// <summary>Makes a certificate the successor of another. One that is not stored yet gets a blank row.</summary>
    public static async Task ContinueTicketAsync(
        this IStorageHarness storage,
        Guid previous,
        Guid next,
        bool isTransfer = false
    )
    {
        var earlier = await GetOrAddAsync(storage, previous, "expo");
        await GetOrAddAsync(storage, next, earlier.Campaign);
        var lineage = TicketLineage.After(earlier, isTransfer ? next : earlier.HolderId);
        await storage
            .GetService<Tables>()
            .WriteAsync(
                """
                UPDATE tally_certificate SET ticket_id = @TicketId, holder_id = @HolderId, ordinal = @Ordinal
                WHERE certificate = @next
                """,
                new
                {
                    lineage.TicketId,
                    lineage.HolderId,
                    lineage.Ordinal,
                    next,
                },
                CancellationToken.None
            );
    }

    private static async Task<CertificateInfo> GetOrAddAsync(IStorageHarness storage, Guid id, string campaign)
    {
        var store = storage.GetService<CertificateStore>();
        if ((await store.FindAsync(id)).Content is { } stored)
        {
            return stored;
        }

        var blank = new CertificateInfo(id, campaign, [], [], null, null, 1, Revoked: false, "AC1:");
        await store.SaveAsync(blank, "ABCD1234");
        return blank;
    }
}
