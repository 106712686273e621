using Actors.Notifications;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Printing;

/// <summary>Registers the settings, stores and jobs for printing.</summary>
public sealed class PrintingGrainModule : IGrainModule
{
    public static ProductModule Product { get; } = new("printing");

    public ModuleSchema Schema => PrintingSchema.Definition;

    ProductModule IGrainModule.Product => Product;

    public void AddSettings(SettingsCatalog settings) =>
        settings
            .Add<PrintingOptions>()
            .AddRemovedSettings("Print:MaxWaiting", "Print:PairingTime", "Print:ProbeTime")
            // These are not alternative names, because they point at print-api's own servers. Actors would add its
            // tables to that database, show none of its members or files, and wait for a separate silo.
            .AddRefusedSetting(
                "DB_DSN",
                "Actors cannot use print-api's database. Remove DB_DSN to keep the data in SQLite, in Data:Path. "
                    + "For a cluster on PostgreSQL, also set ConnectionStrings:Actors to a new, empty database."
            )
            .AddRefusedSetting(
                "REDIS_DSN",
                "Printing needs no Redis, so remove REDIS_DSN. "
                    + "A cluster can keep its membership in Redis with ConnectionStrings:Redis."
            );

    public void AddSiloServices(IServiceCollection services) =>
        services
            .AddInstruments<PrintingInstruments>()
            .AddSingleton<MemberCleanUp>()
            .AddSingleton<FormerMemberCleanUp>()
            .AddSingleton<ExpiredFileCleanUp>()
            .AddSingleton<LeftoverCleanUp>()
            .AddHostedService<FileCleanUp>()
            .AddHostedService<BadgeDispatcherActivator>()
            .AddHostedService<PrintFileListRepair>()
            // The collaborators of TerminalGrain. Each activation has its own scope.
            .AddSingleton<QrTokenIssuer>()
            .AddSingleton<TerminalPrints>()
            .AddScoped<TerminalListUpdater>();

    public void AddStores(IServiceCollection services)
    {
        services
            .AddSingleton(
                new MaskedPrefixes(
                    "/file/",
                    "/print/files/",
                    "/static/",
                    "/pairings/",
                    "/print/members/",
                    "/print/printers/",
                    "/ipp/print/",
                    "print-file:",
                    "qr-token:",
                    "pairing:",
                    "printquota/print-quota:"
                )
            )
            .AddSingleton(PrintingMailKinds.UnknownSender)
            .AddSingleton<WebhookEventType>(PrintWebhookEvents.Printed)
            .AddSingleton<MemberDirectory>()
            .AddSingleton<PrintLog>()
            .AddSingleton<PrintRecords>()
            .AddSingleton<PrintLedger>()
            .AddSingleton<PrintOrders>()
            .AddSingleton<StorageUsageStore>()
            .AddSingleton<FileExpiryStore>()
            .AddSingleton<PrintFileList>()
            .AddSingleton<MemberNameCopies>()
            .AddSingleton<MemberChangeWriter>()
            .AddSingleton<MemberImportStore>()
            .AddSingleton<MemberGroupStore>()
            .AddSingleton<QuotaStore>()
            .AddSingleton<JobReleaseStore>()
            .AddSingleton<RefundRequestStore>()
            .AddSingleton<GuestStore>()
            .AddSingleton<PrinterStore>()
            .AddSingleton<MailCodeStore>()
            .AddSingleton<MailboxStartStore>()
            .AddSingleton<TerminalIndex>()
            .AddSingleton<TerminalPrinterList>()
            .AddSingleton<BadgePairingStore>()
            .AddSingleton<BadgeJobStore>()
            .AddSingleton<FileLifetime>();
        AddPrivacy(services);
    }

    private static void AddPrivacy(IServiceCollection services) =>
        services
            .AddSingleton<MemberDataStore>()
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
            .AddSingleton<IMailHistory, UnconfirmedAddresses>()
            .AddSingleton(PrintRetention.Files)
            .AddSingleton(PrintRetention.History)
            .AddSingleton(PrintRetention.Members)
            .AddSingleton(PrintRetention.Imports)
            .AddSingleton(PrintRetention.Printers)
            .AddSingleton(PrintRetention.MailCodes)
            .AddSingleton(PrintRetention.Mailbox);
}
