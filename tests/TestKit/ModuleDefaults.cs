using Microsoft.Extensions.DependencyInjection;

namespace Actors.TestKit;

/// <summary>What a module changes in every test host. Put the subclass in the module's ApiKit folder.</summary>
public abstract class ModuleDefaults
{
    internal static IReadOnlyList<ModuleDefaults> All => field ??= TestModules.CreateAll<ModuleDefaults>();

    /// <summary>Adds settings to every API. A test can override them.</summary>
    public virtual void AddApiSettings(IDictionary<string, string> settings) { }

    /// <summary>Adds or replaces services of every API.</summary>
    public virtual void AddApiServices(IServiceCollection services) { }

    /// <summary>Adds services to bUnit's container, which takes from the API only what it cannot create.</summary>
    public virtual void AddComponentServices(IServiceCollection services, IServiceProvider api) { }

    /// <summary>Adds services to every silo of a <see cref="GrainCluster"/>.</summary>
    public virtual void AddSiloServices(IServiceCollection services) { }
}
