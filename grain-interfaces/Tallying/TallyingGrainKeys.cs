namespace Actors.Tallying;

/// <summary>Returns references to the check-in grains. See <see cref="GrainKeys"/> for the key format.</summary>
public static class TallyingGrainKeys
{
    public static ICampaignGrain GetCampaignGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<ICampaignGrain>("campaign:" + slug);

    /// <summary>Gets the grain that creates a campaign as a copy. Pass the slug of the copy.</summary>
    public static ICampaignCopyGrain GetCampaignCopyGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<ICampaignCopyGrain>(GrainId.Create("campaigncopy", "campaign:" + slug));

    public static IEventMoveGrain GetEventMoveGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IEventMoveGrain>(GrainId.Create("eventmove", "campaign:" + slug));

    public static IEventSessionsGrain GetEventSessionsGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IEventSessionsGrain>(GrainId.Create("eventschedule", "campaign:" + slug));

    public static IShopGrain GetShopGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IShopGrain>(GrainId.Create("shop", "campaign:" + slug));

    public static ISignUpGrain GetSignUpGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<ISignUpGrain>(GrainId.Create("signup", "campaign:" + slug));

    public static IEntryRulesGrain GetEntryRulesGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IEntryRulesGrain>(GrainId.Create("entryrules", "campaign:" + slug));

    /// <summary>Gets the grain that lists a campaign's readers.</summary>
    public static IReaderDirectoryGrain GetReaderDirectoryGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<IReaderDirectoryGrain>("campaign:" + slug);

    /// <summary>Gets the grain through which a campaign's phones find each other for direct connections.</summary>
    public static IPeerDirectoryGrain GetPeerDirectoryGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<IPeerDirectoryGrain>("campaign:" + slug);

    public static IMetadataQuotaGrain GetMetadataQuotaGrain(this IGrainFactory grains, Guid reader) =>
        grains.GetGrainCached<IMetadataQuotaGrain>($"reader:{reader:N}");

    public static ICertificateGrain GetCertificateGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<ICertificateGrain>($"certificate:{id:N}");

    public static ICertificateIssuerGrain GetCertificateIssuerGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<ICertificateIssuerGrain>("campaign:" + slug);

    public static ITicketReplacementGrain GetTicketReplacementGrain(this IGrainFactory grains, Guid certificate) =>
        grains.GetGrain<ITicketReplacementGrain>(GrainId.Create("attendee", $"certificate:{certificate:N}"));

    /// <summary>Gets the grain that voids a reader's scans. Pass the reader's public ID.</summary>
    public static IBulkScanGrain GetVoidGrain(this IGrainFactory grains, string slug, Guid readerId) =>
        grains.GetGrain<IBulkScanGrain>(GrainId.Create("bulkscan", $"void:{slug}:{readerId:N}"));

    /// <summary>Gets the grain that voids the scans from before the event.</summary>
    public static IBulkScanGrain GetEarlyVoidGrain(this IGrainFactory grains, string slug) =>
        grains.GetVoidGrain(slug, readerId: Guid.Empty);

    /// <summary>Gets the grain that checks everybody out of a zone, or out of all zones if it is null.</summary>
    public static IBulkScanGrain GetCheckOutGrain(this IGrainFactory grains, string slug, string? zone) =>
        grains.GetGrain<IBulkScanGrain>(GrainId.Create("bulkscan", $"check-out:{slug}:{zone}"));

    /// <summary>Gets the grain that applies a new nightly check-out to the attendees who are inside.</summary>
    public static IBulkScanGrain GetOpenStaysGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IBulkScanGrain>(GrainId.Create("bulkscan", $"open-stays:{slug}:"));

    public static IBulkActionGrain GetBulkActionGrain(this IGrainFactory grains, string slug, Guid id) =>
        grains.GetGrain<IBulkActionGrain>(GrainId.Create("bulkaction", $"bulk:{slug}:{id:N}"));

    public static IReaderGrain GetReaderGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IReaderGrain>($"reader:{id:N}");
}
