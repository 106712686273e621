namespace Actors.Tallying.Doors;

/// <summary>Rules for a reader's public ID, permissions and validity.</summary>
public static class ReaderRules
{
    /// <summary>No scan is older than its reader, so those of the sample event are backdated for its past.</summary>
    private static DateTimeOffset GetCreationTime(ReaderInfo reader, DateTimeOffset now) =>
        SampleIds.IsSample(reader.Campaign) ? now.AddHours(-3) : now;

    /// <summary>
    /// Returns a reader's public ID, which is a hash of its UUID. The UUID is the reader's credential, so it must not
    /// be shown to other readers.
    /// </summary>
    /// <param name="viewer">
    /// The UUID of the reader to which the ID will be shown. A reader sees its own UUID instead of the hash.
    /// </param>
    public static Guid GetPublicId(Guid reader, Guid viewer = default)
    {
        if (reader == viewer)
        {
            return viewer;
        }

        const int PrefixLength = 7;
        const int UuidLength = 36;
        Span<byte> text = stackalloc byte[PrefixLength + UuidLength];
        "reader:"u8.CopyTo(text);
        reader.TryFormat(text[PrefixLength..], out _);
        return HashedUuid.Create(text);
    }

    /// <summary>
    /// Returns a copy of the reader with its effective permissions. A reader that follows its campaign gets the
    /// campaign's permissions. Any other reader keeps only those of its own permissions that the campaign allows.
    /// </summary>
    public static ReaderInfo ApplyCampaignPermissions(ReaderInfo reader, DoorSettings? doors) =>
        reader with
        {
            ReadableMetadata = doors?.ReadableMetadata is { } allowed
                ? [.. reader.FollowsCampaign ? allowed : reader.ReadableMetadata.Intersect(allowed)]
                : reader.ReadableMetadata,
            OfflineRoster = GetNameSearch(reader, doors) == NameSearch.Offline,
            NameSearch = GetNameSearch(reader, doors),
        };

    /// <summary>Returns whether the reader may search offline, only online, or not at all.</summary>
    public static NameSearch GetNameSearch(ReaderInfo reader, DoorSettings? doors)
    {
        var hasRoster = reader.OfflineRoster || (reader.FollowsCampaign && doors?.OfflineRoster is true);
        return reader.NameSearch switch
        {
            _ when doors?.OfflineRoster is false => NameSearch.None,
            NameSearch.OnlyWithRoster => hasRoster ? NameSearch.Offline : NameSearch.None,
            NameSearch.AtLeastOnline => hasRoster ? NameSearch.Offline : NameSearch.Online,
            var chosen => chosen,
        };
    }

    /// <summary>
    /// Returns whether the reader may read its metadata keys of any ticket, even if it may not search.
    /// </summary>
    /// <remarks>
    /// Passerelle has no search, and gives each reader keys of its own. That grant is the permission.
    /// </remarks>
    public static bool HasOwnMetadataGrant(ReaderInfo reader) =>
        reader is { FollowsCampaign: false, NameSearch: not NameSearch.None };

    /// <summary>Returns the reader to store. It keeps the stored history, and the options that are left out.</summary>
    internal static ReaderInfo Save(ReaderInfo? stored, ReaderInfo reader, DateTimeOffset now)
    {
        var walkIns = reader.WalkIns ?? stored?.WalkIns;
        return ReaderZones.Merge(stored?.AsOf(now), reader, now) with
        {
            PastDirections = DirectionRules.GetPastDirectionsAfterSave(stored?.AsOf(now), reader.Direction, now),
            CreatedAt = stored is null ? GetCreationTime(reader, now) : stored.CreatedAt,
            AwaitedDevices = stored?.AwaitedDevices,
            ReopenedAt = stored is null ? null : reader.ReopenedAt ?? stored.ReopenedAt,
            Supervisor = reader.Supervisor ?? stored?.Supervisor,
            WalkIns = reader.Tally ? walkIns : null,
            ValidityChangedAt = GetValidityChangedAt(stored, reader, now),
        };
    }

    internal static ReaderInfo End(ReaderInfo reader, DateTimeOffset now) =>
        HasExpired(reader, now) ? reader : reader with { ValidityEnd = now };

    internal static ReaderInfo Reopen(ReaderInfo reader, DateTimeOffset now) =>
        HasExpired(reader, now) ? reader with { ValidityEnd = null } : reader;

    internal static ReaderInfo Anonymize(ReaderInfo reader, DateTimeOffset now) =>
        End(reader, now) with
        {
            Name = AnonymousReaders.Name,
            Gate = null,
        };

    internal static bool HasExpired(ReaderInfo reader, DateTimeOffset now) =>
        GetValidityStatus(reader, now) == ReaderStatus.Expired;

    /// <summary>Returns a copy of the reader with the changed settings.</summary>
    public static ReaderInfo Apply(ReaderInfo reader, ReaderChange change)
    {
        var gate = change.Gate ?? reader.Gate;
        var defaultZone = change.Zones is { } zones && !zones.Contains(reader.ZoneId) ? zones[0] : reader.Zone;
        return reader with
        {
            Name = change.Name ?? reader.Name,
            Gate = string.IsNullOrWhiteSpace(gate) ? null : gate,
            Direction = change.Direction ?? reader.Direction,
            Zone = change.Zone ?? defaultZone,
            Zones = change.Zones ?? reader.Zones,
            Supervisor = change.Supervisor ?? reader.Supervisor,
            WalkIns = change.WalkIns ?? reader.WalkIns,
            Tally = change.Tally ?? reader.Tally,
            ValidityStart = change.ValidityStart is { } start ? start.Time : reader.ValidityStart,
            ValidityEnd = change.ValidityEnd is { } end ? end.Time : reader.ValidityEnd,
            FollowsCampaign = change.FollowsCampaign ?? reader.FollowsCampaign,
            ReadableMetadata = change.ReadableMetadata is { } keys ? [.. keys] : reader.ReadableMetadata,
            OfflineRoster = change.OfflineRoster ?? reader.OfflineRoster,
            NameSearch = change.NameSearch ?? reader.NameSearch,
        };
    }

    /// <summary>Returns the reader with its validity on the event's latest dates.</summary>
    /// <remarks>
    /// A move never reopens a reader, which may have been closed because it was stolen. Nor does it close one, because
    /// moving back could not undo that.
    /// </remarks>
    internal static ReaderInfo Move(ReaderInfo reader, EventTimeline timeline, DateTimeOffset now)
    {
        var setAt = reader.ValidityChangedAt ?? reader.CreatedAt;
        var own = new OwnValidity(reader.ValidityStart, reader.ValidityEnd);
        var (start, end) = OwnValidity.From(timeline.Move(MovedItem.Reader, [new(setAt, [own.ToWindow()])])[0]);
        return own.End <= now || end <= now ? reader : reader with { ValidityStart = start, ValidityEnd = end };
    }

    private static DateTimeOffset? GetValidityChangedAt(ReaderInfo? stored, ReaderInfo next, DateTimeOffset now) =>
        stored is null || (stored.ValidityStart, stored.ValidityEnd) == (next.ValidityStart, next.ValidityEnd)
            ? stored?.ValidityChangedAt
            : now;

    /// <summary>Returns whether the reader exists and is within its own validity period.</summary>
    public static ReaderStatus GetValidityStatus(ReaderInfo? reader, DateTimeOffset now) =>
        reader switch
        {
            null => ReaderStatus.Unknown,
            _ when now >= reader.ValidityEnd => ReaderStatus.Expired,
            _ when now < reader.ValidityStart => ReaderStatus.Early,
            _ => ReaderStatus.Usable,
        };

    /// <summary>Like <see cref="GetValidityStatus"/>, but a link that has ended by itself is expired too.</summary>
    public static ReaderStatus GetAccessStatus(ReaderAccess? access, DateTimeOffset now) =>
        now >= access?.LinkEnd?.At ? ReaderStatus.Expired : GetValidityStatus(access?.Reader, now);

    /// <summary>Checks whether the reader may record scans.</summary>
    public static ReaderStatus CheckCanRecordScans(ReaderInfo? reader, DateTimeOffset now) =>
        GetValidityStatus(reader, now) switch
        {
            ReaderStatus.Usable when !reader!.Tally => ReaderStatus.NotTallying,
            var status => status,
        };
}
