namespace Actors.Api.Tallying.Reports;

/// <summary>Reports the barcodes of other shops that an offline reader cannot accept.</summary>
internal sealed class BarcodeReadiness(ReadinessStore store, BarcodeStore barcodes, PollCache cache) : IReadinessSource
{
    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var (caller, campaign, forecast, version, language) = context;

        // Either choice is an answer to this finding.
        var isDecided = campaign.Doors?.OfflineGuessableBarcodes is not null;
        if (isDecided || !(await barcodes.GetKindsAsync(campaign.Slug, cancellationToken)).HasGuessable)
        {
            return [];
        }

        var tickets = await cache.ReadAsync(
            caller,
            (campaign.Slug, version),
            ReadinessContext.CacheLifetime,
            cancel => store.SelectGuessableAsync(campaign.Slug, forecast.Now, cancel),
            cancellationToken
        );
        var finding = new ReadinessFinding(
            "barcodes_online_only",
            language.N(
                "{count} ticket cannot be checked offline.",
                "{count} tickets cannot be checked offline.",
                tickets.Count
            ),
            language.L("Their barcodes are short enough to be guessed, so scanners do not store them."),
            new Remedy(language.L("Choose where to check them"), Remedy.SettingsPage)
        );
        return tickets.Count == 0 ? [] : [finding with { Tickets = tickets }];
    }
}
