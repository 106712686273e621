namespace Actors.Permits;

/// <summary>Says who gets the monthly reports and the weekly figures. The configuration wins over the console.</summary>
public sealed class ReportRecipients(SettingStore settings, IOptions<PermitOptions> options)
{
    public const int MaxCount = 50;

    private const string SettingName = "permit-report-recipients";

    /// <summary>The lists from the configuration, which the console cannot change.</summary>
    public RecipientLists Configured => new(options.Value.ReportRecipient, options.Value.DashboardRecipient);

    public async Task<RecipientLists> ReadAsync(CancellationToken cancellationToken)
    {
        var stored = await settings.ReadAsync(SettingName, cancellationToken);
        var entered = stored is null ? null : DossierCodec.Decode<RecipientLists>(stored);
        return new(Configured.Monthly ?? entered?.Monthly, Configured.Weekly ?? entered?.Weekly);
    }

    /// <summary>Stores the lists that are not configured.</summary>
    public Task SaveAsync(RecipientLists lists, CancellationToken cancellationToken)
    {
        var entered = new RecipientLists(
            Configured.Monthly is null ? lists.Monthly : null,
            Configured.Weekly is null ? lists.Weekly : null
        );
        return settings.SaveAsync(SettingName, DossierCodec.Encode(entered), cancellationToken);
    }
}

/// <summary>Email addresses, separated by commas.</summary>
/// <param name="Monthly">The recipients of the monthly reports and their corrections, or null.</param>
/// <param name="Weekly">The recipients of the weekly figures, or null for those of the monthly reports.</param>
public sealed record RecipientLists(string? Monthly, string? Weekly);
