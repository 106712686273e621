namespace Actors.Permits;

/// <summary>Registers the permit services. The host provides options, storage and the mail queue.</summary>
internal static class PermitServiceCollectionExtensions
{
    /// <summary>Adds the services that a silo needs, including the scheduler.</summary>
    public static IServiceCollection AddPermits(this IServiceCollection services) =>
        services
            .AddPermitRules()
            .AddSingleton<AlertRules>()
            .AddSingleton<IDossierSource, KintoSource>()
            .AddSingleton<IPermitMails, PermitMails>()
            .AddSingleton<PermitJobs>()
            .AddHostedService<PermitScheduler>();

    /// <summary>Adds the services that both silos and API processes need.</summary>
    public static IServiceCollection AddPermitRules(this IServiceCollection services) =>
        services
            .AddSingleton<WorkCalendar>()
            .AddSingleton<DashboardBuilder>()
            .AddSingleton<DossierReader>()
            .AddSingleton<PermitInstruments>();
}
