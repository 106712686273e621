using System.Buffers.Text;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Builds the configuration that a reader page needs to work offline: the reader's settings, and the campaign's entry
/// rules and public keys.
/// </summary>
internal sealed class ReaderConfiguration(
    IGrainFactory grains,
    EntryRulesLookup rules,
    CertificateSecrets secrets,
    BarcodeStore barcodes,
    DataGenerationStore generations,
    IReaderBadgePrinting badges,
    MailServerProvider mailServer,
    EpochStore epochs,
    EventSessionStore sessions,
    TimeProvider time
)
{
    /// <summary>A phone that syncs during one weekly session knows the next one.</summary>
    private const int SessionDaysAhead = 8;

    private const int MaxSessions = 1_000;

    private static readonly TimeSpan s_queryTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Creates the configuration object, which is sent to the page as camel-case JSON.</summary>
    public async Task<ReaderConfigurationResponse> CreateAsync(ReaderInfo reader)
    {
        if (!reader.Tally)
        {
            grains.GetReaderGrain(reader.Id).RecordUseAsync().Ignore();
        }

        var campaign = (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!;
        var currentRules = await rules.GetCurrentAsync(reader.Campaign);
        var linkEnd = (await grains.GetReaderGrain(reader.Id).GetAccessAsync(mayUseCache: true))?.LinkEnd;
        var secret = (await secrets.FindAsync(reader.Campaign))!;
        var content = SnapshotContent.For(reader, campaign.Doors);
        var details = ShownDetails.For(reader, campaign.Doors);
        var nearbySessions = ListNearbySessionsAsync(reader.Campaign, currentRules);
        var (barcodeKinds, generation, printsBadges) = await ReadStoredStateAsync(reader);
        var hasOnlineOnly = barcodeKinds.HasGuessable && !content.HasGuessableBarcodes;
        return new(
            new ConfiguredReader(
                Uuid: reader.Id,
                Id: ReaderRules.GetPublicId(reader.Id),
                reader.Name,
                reader.Tally,
                ReaderRules.ApplyCampaignPermissions(reader, campaign.Doors).ReadableMetadata,
                reader.Gate,
                Direction: WireNames.Format(reader.Direction),
                ValidityStart: Times.Format(reader.ValidityStart),
                ValidityEnd: Times.Format(reader.ValidityEnd),
                Zone: reader.ZoneId,
                Supervisor: reader.Supervisor is true,
                HoldsNames: content.HasNames,
                WalkIns: reader.WalkIns is true,
                PrintsBadges: printsBadges,
                SearchesOnline: ReaderRules.GetNameSearch(reader, campaign.Doors) == NameSearch.Online,
                ShownDetails: details.IsEmpty ? null : details.Keys,
                Zones: reader.Zones,
                LinkEnd: linkEnd is null ? null : new(Times.Format(linkEnd.At)!, (int)linkEnd.AfterScan.TotalSeconds)
            ),
            new ConfiguredCampaign(campaign.Slug, campaign.Name, Times.Format(EarlyEntry.GetCutoff(currentRules))),
            JwkSet.From(campaign.Keys).Keys,
            Now: Times.ToUnixSeconds(time.GetUtcNow()),
            Rules: DescribeRules(currentRules) with
            {
                Sessions = await nearbySessions,
                HasSessions = currentRules.Event.HasSessions,
            },
            LookupKey: Base64Url.EncodeToString(secret.GetLookupKey()),
            Barcodes: barcodeKinds.HasAny || barcodeKinds.HasShop ? new ConfiguredBarcodes(hasOnlineOnly) : null,
            SnapshotKind: content.GetKind(generation),
            DataGeneration: generation,
            SendsTickets: mailServer.Current.IsSendingEnabled,
            Epoch: epochs.Current?.Id
        );
    }

    /// <summary>
    /// A page must get its configuration while the database is unavailable. The campaign is then assumed to have both
    /// kinds of barcodes, which only makes the page ask the API about a code that it does not know. It is also
    /// assumed to have had no bulk erasure, which is true of a campaign whose doors are open. No badge can be
    /// printed during the outage.
    /// </summary>
    private async Task<(BarcodeKinds Barcodes, long Generation, bool PrintsBadges)> ReadStoredStateAsync(
        ReaderInfo reader
    )
    {
        try
        {
            var kinds = barcodes.GetKindsAsync(reader.Campaign, CancellationToken.None);
            var generation = generations.GetAsync(reader.Campaign, CancellationToken.None);
            var isPaired = badges.IsPairedAsync(reader.Id, CancellationToken.None);
            await Task.WhenAll(kinds, generation, isPaired).WaitAsync(s_queryTimeout, time);
            return (await kinds, await generation, await isPaired);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return (new BarcodeKinds(HasAny: true, HasGuessable: true), 0, false);
        }
    }

    /// <summary>Returns null without sessions, and during an outage. The page then keeps those that it has.</summary>
    private async Task<ConfiguredSession[]?> ListNearbySessionsAsync(string campaign, EntryRules current)
    {
        if (!current.Event.HasSessions)
        {
            return null;
        }

        var now = time.GetUtcNow();
        var nearby = new TimeWindow(now.AddDays(-1), now.AddDays(SessionDaysAhead));
        try
        {
            var query = sessions.ListAsync(campaign, nearby, MaxSessions, CancellationToken.None).AsTask();
            return [.. (await query.WaitAsync(s_queryTimeout, time)).Select(DescribeSession)];
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }

    private static ConfiguredSession DescribeSession(EventSession session)
    {
        var validity = session.GetValidity();
        return new(
            session.Id,
            session.Start.UtcDateTime,
            session.End.UtcDateTime,
            validity.From.UtcDateTime,
            validity.Until.UtcDateTime,
            session.IsCalledOff
        );
    }

    private static ConfiguredRules DescribeRules(EntryRules rules) =>
        new(
            rules.Event.TimeZone,
            Zones: rules.Zones.ToDictionary(zone => zone.Id, DescribeZone),
            Types: rules.Types.ToDictionary(type => type.Id, type => DescribeType(type, rules))
        );

    private static ConfiguredZone DescribeZone(Zone zone) =>
        new(
            zone.Name,
            Policy: WireNames.Format(zone.Policy),
            zone.Max,
            zone.Types,
            Windows: DescribeWindows(zone.Windows),
            DayEnds: zone.DayEnds.ToString("HH:mm", CultureInfo.InvariantCulture),
            zone.CheckOut,
            zone.Capacity,
            zone.RefuseWhenFull,
            WireNames.FormatWeekday(zone.WeekStarts),
            zone.CheckOutDuringSessions,
            zone.HeadCount
        );

    private static ConfiguredTicketType DescribeType(TicketType type, EntryRules rules) =>
        new(
            type.Name,
            TicketTypeColours.Get(rules, type.Id),
            Windows: DescribeWindows(type.Windows),
            Policy: type.Policy is { } policy ? WireNames.Format(policy) : null,
            type.Max,
            WireNames.FormatWeekday(type.WeekStarts),
            type.IsPass,
            type.ValidFor
        );

    private static DateTime[][]? DescribeWindows(TimeWindow[]? windows) =>
        windows?.Select(window => new[] { window.From.UtcDateTime, window.Until.UtcDateTime }).ToArray();
}
