namespace Actors.Privacy;

/// <summary>Registers erasure and retention. Modules register their own handlers and rules.</summary>
internal static class PrivacyServiceCollectionExtensions
{
    /// <summary>Adds the stores, which every process needs. Call it after registering the database.</summary>
    public static IServiceCollection AddPrivacyStores(this IServiceCollection services) =>
        services.AddSingleton<ErasureStore>().AddSingleton<RetentionStore>().AddSingleton<RetentionPeriods>();

    /// <summary>Adds the services that carry out erasures in a silo.</summary>
    public static IServiceCollection AddPrivacy(this IServiceCollection services) =>
        services.AddSingleton<ErasureFileWriter>().AddSingleton<ErasureProcessor>().AddHostedService<ErasureJob>();
}
