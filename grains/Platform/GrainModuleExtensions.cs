using Actors.Operations;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors;

/// <summary>Registers the platform's services in the grains layer, and those of the given modules.</summary>
public static class GrainModuleExtensions
{
    /// <summary>Adds the stores. Call it after registering the database.</summary>
    public static IServiceCollection AddStores(this IServiceCollection services, IReadOnlyList<IGrainModule> modules)
    {
        services.AddTotals().AddPrivacyStores().AddStaffPrivacy();
        services.AddSingleton<HistoryReader>().AddSingleton<ActorNames>();
        foreach (var schema in modules.GetSchemas())
        {
            services.AddSingleton(schema);
        }

        foreach (var module in modules)
        {
            module.AddStores(services);
        }

        return services
            .AddWebhookStores()
            .AddSharedDataStores()
            .AddSingleton<StatusStore>()
            .AddSingleton<FindingPeriodStore>();
    }

    /// <summary>Returns the schemas of the modules that have tables.</summary>
    public static IReadOnlyList<ModuleSchema> GetSchemas(this IEnumerable<IGrainModule> modules) =>
        [.. modules.Select(module => module.Schema).OfType<ModuleSchema>()];

    /// <summary>Adds the services that both silos and API processes use.</summary>
    public static IServiceCollection AddModuleServices(
        this IServiceCollection services,
        IReadOnlyList<IGrainModule> modules
    )
    {
        foreach (var module in modules)
        {
            module.AddServices(services);
        }

        return services;
    }

    /// <summary>Adds the background jobs, and the services that only grains use.</summary>
    public static void AddSiloServices(this IServiceCollection services, IReadOnlyList<IGrainModule> modules)
    {
        services.AddSingleton(MemoryBudget.ForCurrentProcess());
        services.AddSingleton<ActivationLimiter>();
        services.AddPrivacy();
        services.AddHostedService<StaffCleanUp>();
        services.AddSingleton<IMailReviewer, StaffLinkReviewer>();
        services.AddSingleton(new StaffMailKind(StaffAccount.NoticeMailIdPrefix));
        foreach (var module in modules)
        {
            module.AddSiloServices(services);
        }

        services.AddWebhooks();
        services.AddSharedDataCleanUp();
    }
}
