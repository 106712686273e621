namespace Actors.Api.Auth;

/// <summary>Reads the audit log for staff.</summary>
internal sealed class AuditLogService(AuditStore store, AuditCatalog catalog, StaffActions actions)
{
    public Task<ImmutableArray<(long Position, AuditEvent Event)>> ReadFeedAsync(
        Caller caller,
        AuditFeedQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.AuditRead);
        return store.ReadFeedAsync(query, cancellationToken);
    }

    /// <param name="language">The language of the labels that are searched.</param>
    public async Task<ListPage<AuditEvent>> SearchAsync(
        Caller caller,
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool failedOnly,
        Language language,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.AuditRead);
        var codes = catalog.Codes.ToLookup(code => language.Translate(catalog.GetLabel(code)), StringComparer.Ordinal);
        var page = await store.SearchAsync(query, from, before, failedOnly, codes, cancellationToken);
        return page.Select(logged => logged.Event);
    }
}
