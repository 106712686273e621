namespace Actors.Api.Printing;

/// <summary>Authorizes and audits the sheet limit of the members who have none of their own.</summary>
internal sealed class MemberLimitService(QuotaStore quotas, StaffActions actions, IOptions<PrintingOptions> options)
{
    public async Task<MemberLimit> GetGeneralLimitAsync(Caller caller, CancellationToken cancellationToken)
    {
        var stored = await GetStoredGeneralLimitAsync(caller, cancellationToken);
        return stored with { MonthlySheets = stored.MonthlySheets ?? options.Value.MonthlySheets };
    }

    /// <summary>Returns only what staff have set, so that a form does not save <c>Print:MonthlySheets</c>.</summary>
    public async Task<MemberLimit> GetStoredGeneralLimitAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        var limits = await quotas.ReadGeneralLimitAsync(cancellationToken);
        return new(limits.Monthly) { DailySheets = limits.Daily };
    }

    public Task SetGeneralLimitAsync(Caller caller, MemberLimit body, CancellationToken cancellationToken)
    {
        var about = body.DescribeForAudit() ?? "";
        return actions.RunAsync(caller, PrintAudit.SetGeneralLimit, PrintScopes.UserUpdate, about, async () =>
        {
            ProblemException.ThrowIfInvalid(body);
            var stored = await quotas.ReadGeneralLimitAsync(cancellationToken);
            var daily = body.HasDailySheets ? body.DailySheets : stored.Daily;
            await quotas.SetGeneralLimitAsync(new(body.MonthlySheets, daily), cancellationToken);
            return true;
        });
    }
}
