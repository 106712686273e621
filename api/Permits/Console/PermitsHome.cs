using Actors.Api.Permits;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Permits;

/// <summary>Reads the numbers of open alerts and expiring permits for the home page.</summary>
internal sealed class PermitsHome(AlertStore alerts, PermitRegister register, WorkCalendar calendar, TimeProvider time)
    : IHomeContributor
{
    public ProductModule Product => PermitsGrainModule.Product;

    public async Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken)
    {
        var hasOwn = await register.HasOwnPermitAsync(cancellationToken);
        return new SetupStep(
            Translatable("Add your first permits"),
            Translatable("Enter them, import a spreadsheet, or connect a source of dossiers."),
            TranslatableIn("set-up step", "Add"),
            "/console/permits",
            IsDone: hasOwn,
            IsOptional: true
        )
        {
            AddsData = true,
        };
    }

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScope(PermitScopes.Read))
        {
            return null;
        }

        var search = new AlertSearch(Open: true, Handled: false, Snoozed: false);
        var page = await alerts.SearchAsync(search, new(Limit: 1), time.GetUtcNow(), cancellationToken);
        var today = calendar.GetLocalDate(time.GetUtcNow());
        var expiring = await register.SearchAsync(PermitFilter.Expiring, today, new(Limit: 1), cancellationToken);
        return new PermitsToday(page.Total, expiring.Total);
    }
}
