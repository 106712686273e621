namespace Actors.ApiKit;

/// <summary>Registers the services without which the permit jobs cannot start.</summary>
internal sealed class PermitsDefaults : ModuleDefaults
{
    public override void AddSiloServices(IServiceCollection services) => new PermitsGrainModule().AddServices(services);
}
