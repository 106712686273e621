namespace Actors.Api.Operations;

/// <summary>Reports mistakes in the setup of a reverse proxy.</summary>
internal sealed class ProxyStatusCheck(ProxyCheckStore store) : StatusCheck(order: 1000)
{
    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) => stored with { ProxyChecks = await store.ListAsync(cancellationToken) };

    public override IEnumerable<Finding> Evaluate(StatusReport status) =>
        (status.Stored?.ProxyChecks ?? [])
            .Append(status.RequestProxyCheck)
            .SelectMany(ProxyFindings.Describe)
            .DistinctBy(finding => finding.Message.En);
}
