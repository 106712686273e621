using Actors.Api.StaffConsole.Home;
using Actors.Api.StaffConsole.Tallying.Reports;

namespace Actors.Api.StaffConsole.Tallying;

/// <summary>Reads the current events for the home page.</summary>
internal sealed class TallyingHome(EventOverviewService events) : IHomeContributor
{
    public ProductModule Product => TallyingProduct.Module;

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken) =>
        new TallyingToday(await events.ListCurrentAsync(caller, cancellationToken));

    public async Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken) =>
        new SetupStep(
            Translatable("Create your first event"),
            Translatable("Import attendees from a spreadsheet, then use a phone as a scanner."),
            TranslatableIn("set-up step", "Create"),
            "/console/campaigns?new=true",
            IsDone: await events.AnyOwnEventExistsAsync(cancellationToken)
        )
        {
            AddsData = true,
        };
}
