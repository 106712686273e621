namespace Actors;

/// <summary>A module's entry point in the grains layer. Shared code knows a module only by what it registers here.</summary>
public interface IGrainModule
{
    /// <summary>The module's tables, whose scripts are in its <c>Schema</c> folder. Null if it has none.</summary>
    ModuleSchema? Schema => null;

    /// <summary>The name under which an organisation can switch the module off.</summary>
    ProductModule Product { get; }

    /// <summary>Declares the configuration sections that both silos and API processes accept.</summary>
    void AddSettings(SettingsCatalog settings) { }

    /// <summary>
    /// Registers the stores and everything that describes the stored data. Commands such as <c>backup</c> call only
    /// this method. The database is already registered.
    /// </summary>
    void AddStores(IServiceCollection services) { }

    /// <summary>Registers the services that both silos and API processes use, such as clients of other systems.</summary>
    void AddServices(IServiceCollection services) { }

    /// <summary>Registers the background jobs, and the services that only grains use.</summary>
    void AddSiloServices(IServiceCollection services) { }
}
