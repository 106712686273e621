using Actors.Api.Operations;

namespace Actors.Api.Tallying;

/// <summary>Adds campaigns, scanners and tickets to the system status.</summary>
internal static class TallyingOperations
{
    public static void AddTallyingOperations(this IServiceCollection services)
    {
        services.AddSingleton<StatusCheck, RecoveryStatusCheck>();
        services.AddSingleton<StatusCheck, DataLossStatusCheck>();
        services.AddSingleton<StatusCheck, TicketMailStatusCheck>();
        services.AddSingleton<StatusCheck, CampaignStatusCheck>();
        services.AddSingleton<StatusCheck, SessionStatusCheck>();
        services.AddSingleton<StatusCheck, ShopStatusCheck>();
        services.AddSingleton<StatusCheck, WalletStatusCheck>();
        services.AddSingleton<IUnsyncedScanners, UnsyncedScanners>();
        services.AddSingleton(
            new FailingRequestText(
                TallySync.ScansOperation,
                Translatable("Scans at the doors are not being confirmed.")
            )
        );
        services.AddResponsePart<EpochStatus, RecoveryStatus>();
        services.AddResponsePart<EpochStatus, DataLossStatus>();
        services.AddResponsePart<StoredStatus, TicketMailQueueStatus>();
        services.AddResponsePart<StoredStatus, CampaignWarnings>();
        services.AddResponsePart<StatusReport, WalletStatus>();
        services.AddSingleton(new FindingLink(TallyingSubjects.Readers, Translatable("View event")));
        services.AddSingleton(new FindingLink(TallyingSubjects.LostTickets, Translatable("View the lost tickets")));
        services.AddSingleton(new FindingLink(TallyingSubjects.Campaigns, Translatable("View event")));
    }
}
