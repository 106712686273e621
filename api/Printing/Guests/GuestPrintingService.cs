namespace Actors.Api.Printing;

/// <summary>Lets staff set up guest printing and see how much it is used.</summary>
internal sealed class GuestPrintingService(
    GuestStore store,
    MemberDirectory members,
    PrintOrders orders,
    IGrainFactory grains,
    PublicOptions organisation,
    StaffActions actions
)
{
    public async Task<GuestPrintingStatus> GetStatusAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        var settings = await store.ReadSettingsAsync(cancellationToken);
        var usage = await store.ListSheetsOfTodayAsync(organisation.Zone, cancellationToken);
        var byAddress = usage.GroupBy(row => row.Address).Select(address => address.Sum(row => row.Amount));
        return new GuestPrintingStatus(
            settings,
            Printed: usage.Sum(row => row.Amount),
            Held: await grains.GetPrintQuotaGrain(GuestAccount.Id).GetReservedSheetsAsync(),
            Devices: usage.DistinctBy(row => row.Device).Count(),
            PrintedAtBusiestAddress: byAddress.DefaultIfEmpty().Max()
        );
    }

    /// <summary>Returns whether the upload page refuses everyone, as it does on a new installation.</summary>
    public async Task<bool> IsPrintingClosedAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        var settings = await store.ReadSettingsAsync(cancellationToken);
        return !settings.IsEnabled && await members.IsEmptyAsync(cancellationToken);
    }

    public Task SaveGuestPrintingAsync(Caller caller, GuestSettings settings, CancellationToken cancellationToken)
    {
        var limits =
            $"{settings.SheetsPerDevice}/{settings.SheetsPerAddress}/{settings.SheetsInTotal} "
            + PrintAuditWords.SheetsADay;
        return actions.RunAsync(
            caller,
            PrintAudit.SaveGuestPrinting,
            PrintScopes.UserUpdate,
            settings.IsEnabled ? AuditWords.On + ", " + limits : AuditWords.Off,
            async () =>
            {
                ProblemException.ThrowIfInvalid(settings);
                if (settings.SheetsPerDevice > Math.Min(settings.SheetsPerAddress, settings.SheetsInTotal))
                {
                    throw ProblemException.ForField(
                        "sheetsPerDevice",
                        Translatable("The limit per guest cannot be higher than the other two limits.")
                    );
                }

                await store.SaveSettingsAsync(settings, cancellationToken);
                await orders.CheckJobsOfGuestsAsync(CancellationToken.None);
                return true;
            }
        );
    }
}
