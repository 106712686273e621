using Actors.Notifications;
using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Registers the services for printing.</summary>
internal static class PrintingServiceCollectionExtensions
{
    /// <summary>Adds the metrics and background jobs for printing to a silo.</summary>
    public static void AddPrinting(this IServiceCollection services) =>
        services
            .AddSingleton<PrintingInstruments>()
            .AddSingleton<MemberCleanUp>()
            .AddHostedService<FileCleanUp>()
            .AddHostedService<BadgeDispatcherActivator>()
            .AddHostedService<PrintFileListRepair>();

    /// <summary>
    /// Adds the printing stores, which both silos and API processes need. Call it after registering the database.
    /// </summary>
    public static IServiceCollection AddPrintingStores(this IServiceCollection services) =>
        services
            .UseUploadFolder()
            .AddSingleton<MemberDirectory>()
            .AddSingleton<PrintLog>()
            .AddSingleton<StorageUsageStore>()
            .AddSingleton<FileExpiryStore>()
            .AddSingleton<PrintFileList>()
            .AddSingleton<QuotaStore>()
            .AddSingleton<GuestStore>()
            .AddSingleton<PrinterStore>()
            .AddSingleton<MailCodeStore>()
            .AddSingleton<TerminalIndex>()
            .AddSingleton<TerminalPrinterList>()
            .AddSingleton<BadgePairingStore>()
            .AddSingleton<BadgeJobStore>()
            .AddSingleton<FileLifetime>()
            .AddPrintingPrivacy();

    private static IServiceCollection AddPrintingPrivacy(this IServiceCollection services) =>
        services
            .AddSingleton<MemberDataStore>()
            .AddSingleton<MemberAuditNames>()
            .AddSingleton<MemberFiles>()
            .AddSingleton<MemberRemover>()
            .AddSingleton<MemberEraser>()
            .AddSingleton<MemberExporter>()
            .AddSingleton(provider => new PrinterEraser(
                provider.GetRequiredService<PrinterStore>(),
                provider.GetRequiredService<UserDataStore>(),
                provider.GetRequiredService<ErasureStore>(),
                provider.GetRequiredService<IGrainFactory>()
            ))
            .AddSingleton<IPersonalDataHandler, MemberDataHandler>()
            .AddSingleton(PrintRetention.Files)
            .AddSingleton(PrintRetention.History)
            .AddSingleton(PrintRetention.Members)
            .AddSingleton(PrintRetention.Printers)
            .AddSingleton(PrintRetention.MailCodes)
            .AddSingleton(PrintRetention.Mailbox);

    /// <summary>Replaces the default file store with the configured upload folder, if there is one.</summary>
    private static IServiceCollection UseUploadFolder(this IServiceCollection services)
    {
        var createDefault = services
            .Single(service => service.ServiceType == typeof(IFileStore))
            .ImplementationFactory!;
        return services.Replace(
            ServiceDescriptor.Singleton(provider =>
            {
                var options = provider.GetService<IOptions<PrintingOptions>>()?.Value;
                var folder = options?.StaticFolder ?? options?.StaticPath;
                return folder is null ? (IFileStore)createDefault(provider) : new FolderFileStore(folder);
            })
        );
    }
}
