namespace Actors.Permits;

/// <summary>Stores the office's kinds. A permit has only the ID of its kind, so a renaming changes no permit.</summary>
public sealed class PermitKindStore(SettingStore settings, Tables tables, PermitRegister register)
{
    private const string SettingName = "permit-kinds";

    /// <summary>Returns the kinds by name. That of the dossiers is among them only if the office has named any.</summary>
    public async Task<ImmutableArray<PermitKind>> ListAsync(CancellationToken cancellationToken)
    {
        var kinds = await settings.ReadAsync(SettingName, cancellationToken) is { } stored ? Decode(stored) : [];
        if (!kinds.IsEmpty && kinds.Find(DossierKind.Id) is null && await register.HasDossiersAsync(cancellationToken))
        {
            kinds = kinds.Add(DossierKind.Default);
        }

        return [.. kinds.OrderBy(kind => NameKey.From(kind.Name), StringComparer.Ordinal)];
    }

    /// <summary>Changes the list atomically. After a concurrent change, the function runs again.</summary>
    public async Task ChangeAsync(
        Func<ImmutableArray<PermitKind>, ImmutableArray<PermitKind>> change,
        CancellationToken cancellationToken
    )
    {
        ImmutableArray<PermitKind> kinds = [];
        var isSaved = false;
        while (!isSaved)
        {
            var stored = await settings.GetOrCreateAsync(SettingName, static () => [.. "[]"u8], cancellationToken);
            kinds = change(Decode(stored));
            isSaved = await settings.TryReplaceAsync(
                SettingName,
                stored,
                DossierCodec.Encode(kinds),
                cancellationToken
            );
        }

        // The totals outlive a kind, so they have their own copy of its name.
        var names = kinds
            .UnionBy([DossierKind.Default], kind => kind.Id, StringComparer.Ordinal)
            .OrderBy(kind => kind.Id, StringComparer.Ordinal)
            .Select(kind => Totals.Name(PermitMeasures.Kinds, kind.Id, kind.Name));
        await tables.WriteAsync(names, cancellationToken);
    }

    /// <summary>Returns whether an entered permit has a kind.</summary>
    public ValueTask<bool> IsInUseAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>("SELECT 1 FROM permit_case WHERE kind = @id LIMIT 1", new { id }, cancellationToken);

    private static ImmutableArray<PermitKind> Decode(byte[] stored) =>
        DossierCodec.Decode<ImmutableArray<PermitKind>>(stored);
}
