namespace Actors.Api.Auth;

/// <summary>Reads the audit log for staff.</summary>
internal sealed class AuditLogService(AuditStore store, StaffActions actions)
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

    public async Task<ListPage<AuditEntry>> SearchAsync(
        Caller caller,
        ListQuery query,
        DateTimeOffset? from,
        DateTimeOffset? before,
        bool failedOnly,
        Func<string, string> describeAction,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.AuditRead);
        var page = await store.SearchAsync(query, from, before, failedOnly, describeAction, cancellationToken);
        return page.Select(AuditEntry.From);
    }
}
