using Actors.Api.Permits;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Permits;

/// <summary>Reads the number of open alerts for the home page.</summary>
internal sealed class PermitsHome(AlertStore alerts, TimeProvider time) : IHomeContributor
{
    public ProductModule Product => PermitsGrainModule.Product;

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScope(PermitScopes.Read))
        {
            return null;
        }

        var search = new AlertSearch(Open: true, Handled: false, Snoozed: false);
        var page = await alerts.SearchAsync(search, new(Limit: 1), time.GetUtcNow(), cancellationToken);
        return new PermitsToday(page.Total);
    }
}
