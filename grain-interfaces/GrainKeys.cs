using System.Buffers.Text;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors;

/// <summary>
/// Grains by what people and programs call them. A key has its kind before a colon: what looks like a hexadecimal number collapses
/// in some stores, and logs hide pins and codes by it.
/// </summary>
public static class GrainKeys
{
    /// <summary>Into how many counters guessers are divided, so that none holds all; everybody's count is one more.</summary>
    private const int Shards = 16;

    public static ICampaignGrain GetCampaignGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<ICampaignGrain>("campaign:" + slug);

    /// <summary>The directory of a campaign's readers.</summary>
    public static IReaderDirectoryGrain GetReaderDirectoryGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IReaderDirectoryGrain>("campaign:" + slug);

    /// <summary>The directory of a campaign's phones.</summary>
    public static IPeerDirectoryGrain GetPeerDirectoryGrain(this IGrainFactory grains, string slug) =>
        grains.GetGrain<IPeerDirectoryGrain>("campaign:" + slug);

    public static IMetadataQuotaGrain GetMetadataQuotaGrain(this IGrainFactory grains, Guid reader) =>
        grains.GetGrain<IMetadataQuotaGrain>($"reader:{reader:N}");

    public static ICertificateGrain GetCertificateGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainQuickly<ICertificateGrain>($"certificate:{id:N}");

    public static IProbeGrain GetProbeGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrain<IProbeGrain>($"probe:{id:N}");

    public static IReaderGrain GetReaderGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrainQuickly<IReaderGrain>($"reader:{id:N}");

    /// <param name="grains">Where grains are.</param>
    /// <param name="pin">As somebody typed it: case does not count.</param>
    public static IPrintFileGrain GetPrintFileGrain(this IGrainFactory grains, string pin) =>
        grains.GetGrainQuickly<IPrintFileGrain>("print-file:" + pin.ToUpperInvariant());

    /// <param name="grains">Where grains are.</param>
    /// <param name="id">The public id of the token that the terminal comes with.</param>
    public static ITerminalGrain GetTerminalGrain(this IGrainFactory grains, string id) =>
        grains.GetGrain<ITerminalGrain>("terminal:" + id);

    /// <param name="grains">Where grains are.</param>
    /// <param name="text">The symbols, without the prefix of the settings.</param>
    public static IQrTokenGrain GetQrTokenGrain(this IGrainFactory grains, string text) =>
        grains.GetGrain<IQrTokenGrain>("qr-token:" + text);

    public static IPrintQuotaGrain GetPrintQuotaGrain(this IGrainFactory grains, long member) =>
        grains.GetGrain<IPrintQuotaGrain>(string.Create(CultureInfo.InvariantCulture, $"print-quota:{member}"));

    /// <param name="grains">Where grains are.</param>
    /// <param name="code">The code on the kiosk's screen, without dashes.</param>
    public static IPairingGrain GetPairingGrain(this IGrainFactory grains, string code) =>
        grains.GetGrain<IPairingGrain>("pairing:" + code);

    public static IMeetingGrain GetMeetingGrain(this IGrainFactory grains, Guid id) =>
        grains.GetGrain<IMeetingGrain>($"meeting:{id:D}");

    /// <param name="grains">Where grains are.</param>
    /// <param name="name">The server's name in the settings.</param>
    public static IBbbServerGrain GetBbbServerGrain(this IGrainFactory grains, string name) =>
        grains.GetGrain<IBbbServerGrain>("bbb-server:" + name);

    /// <param name="grains">Where grains are.</param>
    /// <param name="id">The portal's own id of the user, 1 to 128 characters of any kind.</param>
    public static IUserGrain GetUserGrain(this IGrainFactory grains, string id) =>
        grains.GetGrain<IUserGrain>("user:" + Encode(id));

    /// <param name="grains">Where grains are.</param>
    /// <param name="id">The portal's own id of the group, 1 to 128 characters of any kind.</param>
    public static IGroupGrain GetGroupGrain(this IGrainFactory grains, string id) =>
        grains.GetGrain<IGroupGrain>("group:" + Encode(id));

    public static IMessageGrain GetMessageGrain(this IGrainFactory grains, string id) =>
        grains.GetGrain<IMessageGrain>("message:" + id);

    public static IPushQueueGrain GetPushQueueGrain(this IGrainFactory grains, PushQueueKey key) =>
        grains.GetGrain<IPushQueueGrain>(key.ToString());

    /// <summary>The statistics, of which there is one.</summary>
    public static IPushStatisticsGrain GetPushStatisticsGrain(this IGrainFactory grains) =>
        grains.GetGrain<IPushStatisticsGrain>("push-statistics");

    /// <param name="grains">Where grains are.</param>
    /// <param name="key">The dossier's name at the source: <c>{procedure}-{dossier}</c>.</param>
    public static IDossierGrain GetDossierGrain(this IGrainFactory grains, string key) =>
        grains.GetGrain<IDossierGrain>("dossier:" + key);

    public static IScheduleGrain GetScheduleGrain(this IGrainFactory grains, string name) =>
        grains.GetGrain<IScheduleGrain>("schedule:" + name);

    public static IReportGrain GetReportGrain(this IGrainFactory grains, ReportKey key) =>
        grains.GetGrain<IReportGrain>(key.ToString());

    /// <param name="grains">Where grains are.</param>
    /// <param name="kind">What is guessed.</param>
    /// <param name="guesser">Who guesses; null for everybody together.</param>
    public static IAttemptCounterGrain GetAttemptCounterGrain(
        this IGrainFactory grains,
        string kind,
        string? guesser
    ) =>
        grains.GetGrain<IAttemptCounterGrain>(
            string.Create(
                CultureInfo.InvariantCulture,
                $"attempts:{kind}:{guesser?.Sum(static character => character) % Shards ?? Shards}"
            )
        );

    public static IWebhookGrain GetWebhookGrain(this IGrainFactory grains, string id) =>
        grains.GetGrain<IWebhookGrain>("webhook:" + id);

    /// <summary>What a grain's key says after its kind.</summary>
    internal static string GetId(this IAddressable grain)
    {
        var key = grain.GetPrimaryKeyString();
        return key[(key.IndexOf(':', StringComparison.Ordinal) + 1)..];
    }

    /// <summary>The same, where it is a portal's own id.</summary>
    internal static string GetPortalId(this IAddressable grain) =>
        Encoding.UTF8.GetString(Base64Url.DecodeFromChars(grain.GetId()));

    private static string Encode(string id) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(id));
}

/// <summary>
/// The key of a queue of deliveries: those of one push service, divided by users so that several are sent from at once.
/// </summary>
/// <param name="Origin">The origin of the service's endpoints, such as <c>https://push.example.org</c>.</param>
/// <param name="Part">Which part, from 0.</param>
public readonly record struct PushQueueKey(string Origin, int Part)
{
    /// <summary>Reads the id of a grain.</summary>
    public static PushQueueKey Parse(string id) =>
        new(
            id[(id.IndexOf(':', StringComparison.Ordinal) + 1)..],
            int.Parse(id.AsSpan(0, id.IndexOf(':', StringComparison.Ordinal)), CultureInfo.InvariantCulture)
        );

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"push-queue:{Part}:{Origin}");
}

/// <summary>The key of a monthly report.</summary>
/// <param name="Month">The first day of the month.</param>
public readonly record struct ReportKey(string Group, DateOnly Month)
{
    private const string MonthForm = "yyyy-MM";

    /// <summary>Reads the id of a grain.</summary>
    public static ReportKey Parse(string id) =>
        new(
            id[(MonthForm.Length + 1)..],
            DateOnly.ParseExact(id.AsSpan(0, MonthForm.Length), MonthForm, CultureInfo.InvariantCulture)
        );

    public override string ToString() =>
        $"permit-report:{Month.ToString(MonthForm, CultureInfo.InvariantCulture)}:{Group}";
}

/// <summary>References to grains that are called hundreds of times a second.</summary>
internal static class GrainReferences
{
    /// <summary>As <c>GetGrain</c>, which looks for the grain's type by reflection at each call, a fifteenth of a scan's time.</summary>
    public static TGrain GetGrainQuickly<TGrain>(this IGrainFactory grains, string key)
        where TGrain : IGrainWithStringKey
    {
        if (Known<TGrain>.Type is var (type, interfaceType))
        {
            return (TGrain)grains.GetGrain(GrainId.Create(type, key), interfaceType);
        }

        var grain = grains.GetGrain<TGrain>(key);
        if (grain is GrainReference reference)
        {
            Known<TGrain>.Type = Tuple.Create(reference.GrainId.Type, reference.InterfaceType);
        }

        return grain;
    }

    private static class Known<TGrain>
    {
        public static volatile Tuple<GrainType, GrainInterfaceType>? Type;
    }
}
