namespace Actors.Api.Printing;

/// <summary>Authorizes and audits the sheet limit of the members who have none of their own.</summary>
internal sealed class MemberLimitService(QuotaStore quotas, StaffActions actions, IOptions<PrintingOptions> options)
{
    public async Task<MemberLimit> GetGeneralLimitAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.UserUpdate);
        return new(await quotas.ReadGeneralLimitAsync(cancellationToken) ?? options.Value.MonthlySheets);
    }

    public Task SetGeneralLimitAsync(Caller caller, MemberLimit body, CancellationToken cancellationToken)
    {
        var about = body.MonthlySheets is { } sheets ? $"{sheets} sheets a month" : "";
        return actions.RunAsync(caller, PrintScopes.UserUpdate, about, async () =>
        {
            ProblemException.ThrowIfInvalid(body);
            await quotas.SetGeneralLimitAsync(body.MonthlySheets, cancellationToken);
            return true;
        });
    }
}
