namespace Actors.Privacy;

/// <summary>Registers the erasure and retention of data that belongs to no single module.</summary>
internal static class SharedDataServiceCollectionExtensions
{
    /// <summary>Adds the erasers and the jobs, which run in a silo.</summary>
    public static IServiceCollection AddSharedDataCleanUp(this IServiceCollection services) =>
        services
            .AddSingleton<ICopyEraser, MailCopyEraser>()
            .AddSingleton<ICopyEraser, AuditCopyEraser>()
            .AddHostedService<SharedDataCleanUp>()
            .AddHostedService<StorageScrubJob>();

    /// <summary>Adds the handler and the retention rules, which every process needs.</summary>
    public static IServiceCollection AddSharedDataStores(this IServiceCollection services) =>
        services
            .AddSingleton<IPersonalDataHandler, MailDataHandler>()
            .AddSingleton(SharedRetention.Mail)
            .AddSingleton(SharedRetention.UnsentMail)
            .AddSingleton(SharedRetention.AuditLog)
            .AddSingleton(SharedRetention.InactiveTokens);
}
