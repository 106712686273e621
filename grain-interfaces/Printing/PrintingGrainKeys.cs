namespace Actors.Printing;

/// <summary>Returns references to the printing grains. See <see cref="GrainKeys"/> for the key format.</summary>
public static class PrintingGrainKeys
{
    /// <summary>Gets a print file's grain by its PIN, ignoring case.</summary>
    public static IPrintFileGrain GetPrintFileGrain(this IGrainFactory grains, string pin) =>
        grains.GetGrainCached<IPrintFileGrain>("print-file:" + pin.ToUpperInvariant());

    /// <summary>
    /// Gets a terminal's grain. A terminal's id is the id of the API token that it authenticates with.
    /// </summary>
    public static ITerminalGrain GetTerminalGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<ITerminalGrain>("terminal:" + id);

    /// <summary>Gets the singleton grain that queues the badges of check-ins at their terminals.</summary>
    public static IBadgeDispatcherGrain GetBadgeDispatcherGrain(this IGrainFactory grains) =>
        grains.GetGrain<IBadgeDispatcherGrain>(GrainId.Create("badgedispatcher", "badge-dispatcher"));

    /// <summary>
    /// Gets the grain of a QR token. Pass the token without the prefix that is configured for QR codes.
    /// </summary>
    public static IQrTokenGrain GetQrTokenGrain(this IGrainFactory grains, string text) =>
        grains.GetGrainCached<IQrTokenGrain>("qr-token:" + text);

    public static IMemberUndoGrain GetMemberUndoGrain(this IGrainFactory grains, Guid importId) =>
        grains.GetGrainCached<IMemberUndoGrain>($"member-import:{importId:N}");

    public static IPrintQuotaGrain GetPrintQuotaGrain(this IGrainFactory grains, long member) =>
        grains.GetGrainCached<IPrintQuotaGrain>(string.Create(CultureInfo.InvariantCulture, $"print-quota:{member}"));

    /// <summary>
    /// Gets the grain for a pairing code, which a new print terminal displays. Pass the code without dashes.
    /// </summary>
    public static IPairingGrain GetPairingGrain(this IGrainFactory grains, string code) =>
        grains.GetGrainCached<IPairingGrain>("pairing:" + code);
}
