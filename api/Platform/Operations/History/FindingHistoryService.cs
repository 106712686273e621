namespace Actors.Api.Operations;

/// <summary>Lists the history of the status page.</summary>
internal sealed class FindingHistoryService(FindingPeriodStore store, StaffActions actions)
{
    /// <summary>Returns a page of the findings, latest start first.</summary>
    public async Task<ListPage<FindingPeriod>> ListAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.Authorize(caller, Scopes.ConsoleRead);
        var periods = await store.ListAsync(cancellationToken);
        return periods.Page(query, period => $"{period.Message.En} {period.Message.Fr} {period.Detail}");
    }
}
