namespace Actors.Privacy;

/// <summary>Registers erasure and retention. Modules register their own handlers and rules.</summary>
public static class PrivacyServiceCollectionExtensions
{
    /// <summary>
    /// Adds the services that keep erased records from being served. Every server process needs them.
    /// </summary>
    public static IServiceCollection AddErasureGuards(this IServiceCollection services) =>
        services
            .AddSingleton<WithheldRecordLoader>()
            .AddHostedService(provider => provider.GetRequiredService<WithheldRecordLoader>())
            .AddHostedService<RestoreGateKeeper>();

    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    internal static IServiceCollection AddPrivacyStores(this IServiceCollection services) =>
        services
            .AddSingleton<ErasureStore>()
            .AddSingleton<WithheldRecords>()
            .AddSingleton<RetentionStore>()
            .AddSingleton<RetentionPeriods>();

    /// <summary>Adds the services that carry out erasures in a silo.</summary>
    internal static IServiceCollection AddPrivacy(this IServiceCollection services) =>
        services
            .AddSingleton<ErasureFileWriter>()
            .AddSingleton<ErasureProcessor>()
            .AddSingleton<IIncomingGrainCallFilter, ErasureCallFilter>()
            .AddHostedService<ErasureJob>()
            .AddErasureGuards();
}
