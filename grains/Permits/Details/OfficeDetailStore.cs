namespace Actors.Permits;

/// <summary>Stores which details the office has named. Their values are part of each permit.</summary>
public sealed class OfficeDetailStore(SettingStore settings)
{
    internal const string SettingName = "permit-details";

    public async Task<ImmutableArray<OfficeDetail>> ListAsync(CancellationToken cancellationToken) =>
        await settings.ReadAsync(SettingName, cancellationToken) is { } stored ? Decode(stored) : [];

    /// <summary>Changes the list atomically. After a concurrent change, the function runs again.</summary>
    public async Task ChangeAsync(
        Func<ImmutableArray<OfficeDetail>, ImmutableArray<OfficeDetail>> change,
        CancellationToken cancellationToken
    )
    {
        var isSaved = false;
        while (!isSaved)
        {
            var stored = await settings.GetOrCreateAsync(SettingName, static () => [.. "[]"u8], cancellationToken);
            var changed = DossierCodec.Encode(change(Decode(stored)));
            isSaved = await settings.TryReplaceAsync(SettingName, stored, changed, cancellationToken);
        }
    }

    internal static ImmutableArray<OfficeDetail> Decode(byte[] stored) =>
        DossierCodec.Decode<ImmutableArray<OfficeDetail>>(stored);
}
