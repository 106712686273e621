namespace Actors.Permits;

/// <summary>Reads the details of a permit that its office has marked public.</summary>
/// <remarks>They are not copied to the <see cref="Permit"/>, so that making one private takes effect at once.</remarks>
public sealed class PublicDetails(OfficeDetailStore store, PermitRegister register)
{
    public async Task<ImmutableArray<DossierField>> ListAsync(string key, CancellationToken cancellationToken)
    {
        var details = ManualPermits.IsKey(key) ? await store.ListAsync(cancellationToken) : [];
        var shown = details.RemoveAll(detail => detail.Audience is not DetailAudience.Public);
        var permit = shown.IsEmpty ? null : await register.FindAsync(key, cancellationToken);
        return [.. shown.Label(permit?.Record.Details)];
    }
}
