namespace Actors.Api.Tallying.Sources;

/// <summary>Reports the shop's tickets and rules that do not reach our doors.</summary>
internal sealed class ShopReadiness(IGrainFactory grains, ShopOverviewStore store) : IReadinessSource
{
    public async Task<IReadOnlyList<ReadinessFinding>> CheckAsync(
        ReadinessContext context,
        CancellationToken cancellationToken
    )
    {
        var (_, campaign, forecast, _, language) = context;
        var status = await grains.GetShopGrain(campaign.Slug).GetStatusAsync();
        if (status.Stage is not (ShopStage.Loading or ShopStage.Live))
        {
            return [];
        }

        var skipped = await store.CountSkippedOrdersAsync(campaign.Slug, cancellationToken);
        var remedy = new Remedy(language.L("View the connection"), "shop");
        var fault = ShopErrors.FindFault(status)?.Translate(language);
        return
        [
            .. Describe(status, skipped, language)
                .Concat(ShopWarnings.CompareDates(theirs: null, status.List, forecast.Rules.Event, language))
                .Select(notice => new ReadinessFinding(notice.Code, notice.Message, notice.Remedy, remedy)
                {
                    Since = notice == fault ? status.SyncedAt : null,
                }),
        ];
    }

    private static IEnumerable<ShopNotice> Describe(ShopStatus status, long skippedOrders, Language language)
    {
        if (ShopErrors.FindFault(status) is { } fault)
        {
            yield return fault.Translate(language);
        }
        else if (status.Stage == ShopStage.Loading)
        {
            yield return new(
                "shop_loading",
                language.L("The orders of pretix are still being read."),
                language.L("Keep the scanners online until that has finished.")
            );
        }

        if (skippedOrders > 0)
        {
            yield return new(
                "shop_orders_skipped",
                language.N(
                    "{count} pretix order could not be loaded.",
                    "{count} pretix orders could not be loaded.",
                    skippedOrders
                ),
                language.L("Tickets may be missing or out of date at the door.")
            );
        }

        // An undo that stays here changes nothing at our doors.
        foreach (var limitation in status.Limitations.Remove(ShopLimitation.CannotUndo))
        {
            yield return ShopWarnings.Describe(limitation).Translate(language);
        }
    }
}
