namespace Actors.Tallying.Privacy;

/// <summary>Repeats the later withdrawals of readers and their rights in a backup that is being restored.</summary>
internal static class ReaderWithdrawals
{
    /// <summary>
    /// Also adds the ended readers that the backup lacks. The ID of a replacement is derived, so renewing a link would
    /// otherwise issue one of them again.
    /// </summary>
    public static async Task<int> KeepEndsAsync(RestoreComparison comparison)
    {
        var campaigns = await comparison.ListAsync<string>("SELECT slug FROM main.tally_campaign_list");
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<ReaderInfo>(TallyingRestoreKinds.Readers))
        {
            if (pair.Replaced is not { } later || !HasEnded(later, comparison.Now))
            {
                continue;
            }

            if (pair.Restored is { } reader ? !HasEnded(reader, comparison.Now) : campaigns.Contains(later.Campaign))
            {
                await WriteAsync(comparison, pair, WithEarlierEnd(pair.Restored ?? later, later));
                count++;
            }
        }

        return count;
    }

    public static async Task<int> KeepRestrictionsAsync(RestoreComparison comparison)
    {
        var states = await comparison.ReadStatesAsync<CampaignState>(
            TallyingRestoreKinds.Campaigns,
            includesUnchanged: true
        );
        var campaigns = states.ToDictionary(pair => pair.Id, StringComparer.Ordinal);
        var readers = await comparison.ReadStatesAsync<ReaderInfo>(
            TallyingRestoreKinds.Readers,
            includesUnchanged: true
        );
        var rules = await comparison.ReadStatesAsync<EntryRulesHistory>(
            TallyingRestoreKinds.Rules,
            includesUnchanged: true
        );
        var zones = rules
            .SelectMany(pair => pair.Restored?.GetCurrent().Zones ?? [], (pair, zone) => (pair.Id, zone.Id))
            .ToHashSet();
        var count = 0;
        foreach (var pair in readers)
        {
            if (pair.Restored is not { } reader)
            {
                continue;
            }

            // A reader disappears only with its campaign, whose deletion the erasure job repeats after the start.
            var later = pair.Replaced ?? reader with { ValidityEnd = comparison.Now };
            var campaign = campaigns.GetValueOrDefault(reader.Campaign);
            var next = WithEarlierEnd(reader, later) with
            {
                Tally = reader.Tally && later.Tally,
                Supervisor = later.Supervisor is true ? reader.Supervisor : Withdraw(reader.Supervisor),
                WalkIns = later.WalkIns is true ? reader.WalkIns : Withdraw(reader.WalkIns),
            };
            next = ReaderZones.Restrict(
                next,
                later,
                zone => zone is Zone.MainId || zones.Contains((reader.Campaign, zone)),
                comparison.Now
            );
            if (later.Direction is not ReaderDirection.Both && later.Direction != reader.Direction)
            {
                next = next with { Direction = later.Direction, PastDirections = later.PastDirections };
            }

            if (later.ValidityStart > (reader.ValidityStart ?? DateTimeOffset.MinValue))
            {
                next = next with { ValidityStart = later.ValidityStart, ValidityChangedAt = later.ValidityChangedAt };
            }

            next = RestrictData(
                next,
                ReaderRules.ApplyCampaignPermissions(reader, campaign?.Restored?.Doors),
                ReaderRules.ApplyCampaignPermissions(later, campaign?.Replaced?.Doors),
                keepsOwnGrant: ReaderRules.HasOwnMetadataGrant(reader) && ReaderRules.HasOwnMetadataGrant(later)
            );
            if (next != reader)
            {
                await WriteAsync(comparison, pair, next);
                count++;
            }
        }

        return count;
    }

    /// <summary>Keeps the limits that a campaign sets for the snapshots of all its readers.</summary>
    public static async Task<int> KeepDownloadLimitsAsync(RestoreComparison comparison)
    {
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<CampaignState>(TallyingRestoreKinds.Campaigns))
        {
            if (pair is not { Restored: { } campaign, Replaced.Doors: { } later })
            {
                continue;
            }

            var doors = campaign.Doors ?? new(Gates: null, ReadableMetadata: null, OfflineRoster: null);
            var next = ShownDetails.KeepHidden(doors, later) with
            {
                OfflineRoster = later.OfflineRoster is false ? false : doors.OfflineRoster,
                OfflineGuessableBarcodes = later.OfflineGuessableBarcodes is true
                    ? doors.OfflineGuessableBarcodes
                    : Withdraw(doors.OfflineGuessableBarcodes),
            };
            if (next != doors)
            {
                var changed = campaign with { Doors = next };
                await comparison.WriteStateAsync(TallyingRestoreKinds.Campaigns, pair.Key, changed);
                count++;
            }
        }

        return count;
    }

    private static bool HasEnded(ReaderInfo reader, DateTimeOffset now) =>
        ReaderRules.GetValidityStatus(reader, now) == ReaderStatus.Expired;

    private static bool? Withdraw(bool? right) => right is null ? null : false;

    private static ReaderInfo WithEarlierEnd(ReaderInfo reader, ReaderInfo later) =>
        later.ValidityEnd < (reader.ValidityEnd ?? DateTimeOffset.MaxValue)
            ? reader with
            {
                ValidityEnd = later.ValidityEnd,
                ValidityChangedAt = later.ValidityChangedAt,
            }
            : reader;

    /// <summary>Limits a reader to the attendee data that it could read both before and after the backup.</summary>
    /// <param name="before">The reader with its effective permissions in the backup.</param>
    /// <param name="after">The same in the replaced database.</param>
    private static ReaderInfo RestrictData(ReaderInfo reader, ReaderInfo before, ReaderInfo after, bool keepsOwnGrant)
    {
        var search = after.NameSearch < before.NameSearch ? after.NameSearch : before.NameSearch;
        var losesOwnGrant = search is NameSearch.None && !keepsOwnGrant && ReaderRules.HasOwnMetadataGrant(reader);
        if (
            search == before.NameSearch
            && !losesOwnGrant
            && !before.ReadableMetadata.Except(after.ReadableMetadata).Any()
        )
        {
            return reader;
        }

        return reader with
        {
            FollowsCampaign = false,
            ReadableMetadata = [.. before.ReadableMetadata.Intersect(after.ReadableMetadata)],
            NameSearch = search is NameSearch.None && keepsOwnGrant ? NameSearch.OnlyWithRoster : search,
            OfflineRoster = search == NameSearch.Offline,
        };
    }

    private static async Task WriteAsync(RestoreComparison comparison, StatePair<ReaderInfo> pair, ReaderInfo reader)
    {
        var version = await comparison.WriteStateAsync(TallyingRestoreKinds.Readers, pair.Key, reader);
        var listed = reader with { Id = Guid.ParseExact(pair.Id, "N") };
        await comparison.ExecuteAsync([CampaignStore.PutReader(listed, version)]);
    }
}
