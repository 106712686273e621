using System.Buffers.Text;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors;

/// <summary>Builds grain keys and returns grain references, such as a campaign's grain for its slug.</summary>
/// <remarks>
/// Keys have the form <c>kind:id</c>. Without the prefix, a storage provider could read a key as a hexadecimal number,
/// and two keys could collide. The prefix also lets the log formatter recognize and mask PINs and codes.
/// </remarks>
public static class GrainKeys
{
    /// <summary>
    /// The number of grains that count the wrong guesses for each kind of secret. Each caller is assigned to one of
    /// them. One additional grain counts the total for all callers.
    /// </summary>
    private const int AttemptCounterShardCount = 16;

    public static ICampaignGrain GetCampaignGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrainCached<ICampaignGrain>("campaign:" + slug);

    /// <summary>Gets the grain that creates a campaign as a copy. Pass the slug of the copy.</summary>
    public static ICampaignCopyGrain GetCampaignCopyGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<ICampaignCopyGrain>(GrainId.Create("campaigncopy", "campaign:" + slug));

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

    public static IAttendeeGrain GetAttendeeGrain(this IGrainFactory grains, Guid certificate) =>
        grains.GetGrain<IAttendeeGrain>(GrainId.Create("attendee", $"certificate:{certificate:N}"));

    /// <summary>Gets the grain that voids a reader's scans. Pass the reader's public ID.</summary>
    public static IBulkScanGrain GetVoidGrain(this IGrainFactory grains, string slug, Guid readerId) =>
        grains.GetGrain<IBulkScanGrain>(GrainId.Create("bulkscan", $"void:{slug}:{readerId:N}"));

    /// <summary>Gets the grain that checks everybody out of a zone, or out of all zones if it is null.</summary>
    public static IBulkScanGrain GetCheckOutGrain(this IGrainFactory grains, string slug, string? zone) =>
        grains.GetGrain<IBulkScanGrain>(GrainId.Create("bulkscan", $"check-out:{slug}:{zone}"));

    public static IProbeGrain GetProbeGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IProbeGrain>($"probe:{id:N}");

    public static IReaderGrain GetReaderGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IReaderGrain>($"reader:{id:N}");

    /// <summary>Gets a print file's grain by its PIN, ignoring case.</summary>
    public static IPrintFileGrain GetPrintFileGrain(this IGrainFactory grains, string pin) =>
        grains.GetGrainCached<IPrintFileGrain>("print-file:" + pin.ToUpperInvariant());

    /// <summary>
    /// Gets a terminal's grain. A terminal's id is the id of the API token that it authenticates with.
    /// </summary>
    public static ITerminalGrain GetTerminalGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<ITerminalGrain>("terminal:" + id);

    /// <summary>Gets the singleton grain that queues the badges of check-ins at their terminals.</summary>
    public static IBadgeDispatcherGrain GetBadgeDispatcherGrain(this IGrainFactory grains) =>
        grains.GetGrain<IBadgeDispatcherGrain>(GrainId.Create("badgedispatcher", "badge-dispatcher"));

    /// <summary>Gets the grain that submits print jobs to a terminal.</summary>
    public static IPrintSubmissionGrain GetPrintSubmissionGrain(this IGrainFactory grains, string terminal) =>
        grains.GetGrain<IPrintSubmissionGrain>(GrainId.Create("printsubmission", "print-submission:" + terminal));

    /// <summary>
    /// Gets the grain of a QR token. Pass the token without the prefix that is configured for QR codes.
    /// </summary>
    public static IQrTokenGrain GetQrTokenGrain(this IGrainFactory grains, string text) =>
        grains.GetGrainCached<IQrTokenGrain>("qr-token:" + text);

    public static IPrintQuotaGrain GetPrintQuotaGrain(this IGrainFactory grains, long member) =>
        grains.GetGrainCached<IPrintQuotaGrain>(string.Create(CultureInfo.InvariantCulture, $"print-quota:{member}"));

    /// <summary>
    /// Gets the grain for a pairing code, which a new print terminal displays. Pass the code without dashes.
    /// </summary>
    public static IPairingGrain GetPairingGrain(this IGrainFactory grains, string code) =>
        grains.GetGrainCached<IPairingGrain>("pairing:" + code);

    public static IMeetingGrain GetMeetingGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IMeetingGrain>($"meeting:{id:D}");

    /// <summary>Returns a grain that tests the BigBlueButton servers.</summary>
    public static IBbbProbeGrain GetBbbProbeGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainCached<IBbbProbeGrain>($"probe:{id:N}");

    /// <summary>Gets a BigBlueButton server by its configured name.</summary>
    public static IBbbServerGrain GetBbbServerGrain(this IGrainFactory grains, string name) =>
        grains.GetGrainCached<IBbbServerGrain>("bbb-server:" + name);

    /// <summary>Gets a notification recipient by the id that the API client assigned (1 to 128 characters).</summary>
    public static IUserGrain GetUserGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IUserGrain>("user:" + EncodePortalId(id));

    /// <summary>Gets a group of recipients by the id that the API client assigned (1 to 128 characters).</summary>
    public static IGroupGrain GetGroupGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IGroupGrain>("group:" + EncodePortalId(id));

    public static IMessageGrain GetMessageGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IMessageGrain>("message:" + id);

    public static IPushQueueGrain GetPushQueueGrain(this IGrainFactory grains, PushQueueKey key) =>
        grains.GetGrainCached<IPushQueueGrain>(key.ToString());

    /// <summary>Gets the singleton grain that holds the statistics of Web Push deliveries.</summary>
    public static IPushStatisticsGrain GetPushStatisticsGrain(this IGrainFactory grains) =>
        grains.GetGrainCached<IPushStatisticsGrain>("push-statistics");

    /// <summary>Gets a dossier by its key in the source system, in the form <c>{procedure}-{dossier}</c>.</summary>
    public static IDossierGrain GetDossierGrain(this IGrainFactory grains, string key) =>
        grains.GetGrainCached<IDossierGrain>("dossier:" + key);

    public static IScheduleGrain GetScheduleGrain(this IGrainFactory grains, string name) =>
        grains.GetGrainCached<IScheduleGrain>("schedule:" + name);

    public static IReportGrain GetReportGrain(this IGrainFactory grains, ReportKey key) =>
        grains.GetGrainCached<IReportGrain>(key.ToString());

    /// <summary>Gets the grain that counts a caller's failed attempts.</summary>
    /// <param name="kind">The kind of secret that is being guessed.</param>
    /// <param name="caller">Identifies the caller, or null for the global count across all callers.</param>
    public static IAttemptCounterGrain GetAttemptCounterGrain(this IGrainFactory grains, string kind, string? caller)
    {
        var shard = caller is null
            ? AttemptCounterShardCount
            : caller.Sum(static character => character) % AttemptCounterShardCount;
        return grains.GetGrainCached<IAttemptCounterGrain>(
            string.Create(CultureInfo.InvariantCulture, $"attempts:{kind}:{shard}")
        );
    }

    public static IWebhookGrain GetWebhookGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IWebhookGrain>("webhook:" + id);

    /// <summary>Returns the grain's key without its <c>kind:</c> prefix.</summary>
    public static string GetId(this IAddressable grain)
    {
        var key = grain.GetPrimaryKeyString();
        return key[(key.IndexOf(':', StringComparison.Ordinal) + 1)..];
    }

    /// <summary>
    /// Returns the id that the portal gave to a notification user or group. The grain's key holds it in Base64url.
    /// </summary>
    public static string GetPortalId(this IAddressable grain) =>
        Encoding.UTF8.GetString(Base64Url.DecodeFromChars(grain.GetId()));

    private static string EncodePortalId(string id) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(id));
}
