using Actors.Api.StaffConsole.Tallying.Common;

namespace Actors.ApiKit;

/// <summary>Raises the call timeout. On a busy machine, 1.5 seconds would leave scans unconfirmed.</summary>
internal sealed class TallyingDefaults : ModuleDefaults
{
    public override void AddApiSettings(IDictionary<string, string> settings) =>
        settings["Tally:CallTimeout"] = "00:00:20";

    // Each page of a test stands for a browser tab of its own.
    public override void AddComponentServices(IServiceCollection services, IServiceProvider api) =>
        services.AddSingleton<CampaignTitleCache>();
}
