namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Staff operations on a campaign's readers. Readers are identified by public ID, because a reader's UUID is its
/// credential.
/// </summary>
public sealed class ReaderService(
    IGrainFactory grains,
    CampaignStore store,
    EntryRulesLookup rules,
    SpeedWarningStore speedWarnings,
    LinkDatesStore linkDates,
    IReaderBadgePrinting badges,
    PollCache cache,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>
    /// How long a reader is shown as online after its last request. An open page syncs every 30 seconds.
    /// </summary>
    internal static TimeSpan OnlineThreshold { get; } = TimeSpan.FromSeconds(45);

    /// <summary>Lists the readers by name. Those with a speed warning come first, and expired ones last.</summary>
    public async Task<ListPage<ReaderLine>> ListReadersAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var lines = await ListAllAsync(caller, slug, cancellationToken);
        return lines.Page(
            query,
            line => $"{line.Name} {line.Gate}",
            ("name", line => line.Name),
            ("lastSeen", line => line.LastSeen),
            ("scans", line => line.Scans)
        );
    }

    internal async Task<IReadOnlyList<ReaderLine>> ListAllAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await cache.ReadAsync(caller, slug, cancel => LoadReaderListAsync(slug, cancel), cancellationToken);
    }

    /// <summary>Returns one item of the list of readers, or null if no reader has this public ID.</summary>
    public async Task<ReaderLine?> FindReaderLineAsync(
        Caller caller,
        string slug,
        Guid readerId,
        CancellationToken cancellationToken
    )
    {
        var lines = await ListAllAsync(caller, slug, cancellationToken);
        return lines.FirstOrDefault(line => line.Id == readerId);
    }

    public async Task<ReaderLine> GetReaderAsync(
        Caller caller,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var reader = await GetStoredAsync(await GetUuidAsync(slug, readerId));
        return await DescribeAsync(reader, cancellationToken);
    }

    /// <summary>Adds a reader's activity to its settings, and leaves out its UUID.</summary>
    /// <remarks>The caller checks the scope.</remarks>
    internal async Task<ReaderLine> DescribeAsync(ReaderInfo reader, CancellationToken cancellationToken) =>
        (await DescribeAllAsync(reader.Campaign, [reader], cancellationToken))[0];

    /// <summary>Creates a reader. The call is idempotent if the request has a secret.</summary>
    public async Task<ReaderLink> AddReaderAsync(Caller caller, string slug, CreateReaderRequest request)
    {
        var reader = await actions.RunAsync(
            caller,
            TallyAudit.AddReader,
            slug,
            Needs.Write | Needs.LateCheck,
            access => CreateAsync(access, request),
            FormatAuditSubject
        );
        return ReaderLink.From(caller, reader);
    }

    /// <summary>Returns the URL that opens a reader. The call is audited because the URL is a credential.</summary>
    public async Task<ReaderLink> GetReaderLinkAsync(Caller caller, string slug, string readerId) =>
        ReaderLink.From(
            caller,
            await WithReaderAsync(caller, TallyAudit.GetReaderLink, slug, readerId, (_, id) =>
                grains.GetReaderGrain(id).GetAsync()
            )
        );

    public Task<ReaderInfo> UpdateReaderAsync(
        Caller caller,
        string slug,
        string readerId,
        ChangeReaderRequest request
    ) => WithReaderAsync(caller, TallyAudit.SaveReader, slug, readerId, async (access, id) =>
        {
            await access.RequireAsync(Needs.Exists);
            var current = ReaderRules.ApplyCampaignPermissions(await GetStoredAsync(id), access.Campaign.Doors);
            return await grains.GetReaderGrain(id).UpdateAsync(await ParseChangeAsync(access, request, current));
        });

    public Task<ReaderInfo> EndReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, TallyAudit.EndReader, slug, readerId, (_, id) => grains.GetReaderGrain(id).EndAsync());

    /// <summary>Reactivates an expired reader, so that a recovered phone can upload its remaining scans.</summary>
    public Task<ReaderInfo> ReopenReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, TallyAudit.ReopenReader, slug, readerId, (_, id) =>
            grains.GetReaderGrain(id).ReopenAsync()
        );

    /// <summary>
    /// Expires a reader and creates a replacement with the same settings. A retry returns the same replacement, unless
    /// the replacement has expired too.
    /// </summary>
    public async Task<ReaderLink> ReplaceReaderAsync(Caller caller, string slug, string readerId)
    {
        var reader = await WithReaderAsync(caller, TallyAudit.ReplaceReader, slug, readerId, async (_, id) =>
        {
            var replacement = await grains.GetReaderGrain(id).ReplaceAsync();
            if (replacement is not null)
            {
                await badges.MovePairingAsync(id, replacement.Id, CancellationToken.None);
            }

            return replacement;
        });
        return ReaderLink.From(caller, reader);
    }

    public Task DismissSpeedWarningAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, TallyAudit.DismissSpeedWarning, slug, readerId, async (_, id) =>
        {
            await grains.GetReaderGrain(id).DismissSpeedWarningAsync();
            return await grains.GetReaderGrain(id).GetAsync();
        });

    private static AuditDetails FormatAuditSubject(ReaderInfo reader)
    {
        var subject = TallyAuditSubjects.Reader(ReaderRules.GetPublicId(reader.Id), reader.Name);
        return (AuditDetails.Technical($"reader {subject.Id} ") + reader.Name).Concerning(subject);
    }

    private static Guid ParseSecret(string secret) =>
        Uuids.TryParse(secret, out var uuid) && uuid != Guid.Empty
            ? uuid
            : throw ProblemException.ForField("secret", Translatable("'secret' must be a random UUID."));

    private async Task<ReaderInfo> CreateAsync(CampaignAccess access, CreateReaderRequest request)
    {
        var slug = access.Slug;
        RouteValues.ThrowIfInvalidSlug(slug);
        ProblemException.ThrowIfInvalid(request);
        var id = request.Secret is null ? Guid.NewGuid() : ParseSecret(request.Secret);
        await access.RequireAsync(Needs.Editable);
        var defaults = new ReaderInfo(
            slug,
            request.Name,
            ReadableMetadata: [],
            Tally: true,
            OfflineRoster: false,
            ValidityStart: null,
            ValidityEnd: null,
            FollowsCampaign: true
        );
        if (request is { ReadableMetadata: null, Tally: not false })
        {
            defaults = defaults with { NameSearch = NameSearch.AtLeastOnline };
        }

        var change = await ParseChangeAsync(access, request.ToChange(), defaults);
        change = change with { Zone = change.Zone ?? change.Zones?[0] };
        if (request.Direction is null)
        {
            var zones = change.Zones ?? [change.Zone ?? Zone.MainId];
            var direction = DirectionRules.GetDefault(await rules.GetCurrentAsync(slug), zones);
            change = change with { Direction = direction };
        }

        var status = await access.GetReaderGrain(id).CreateAsync(ReaderRules.Apply(defaults, change));
        if (TallyProblems.FromStatus(status) is { } problem)
        {
            throw new ProblemException(problem);
        }

        return await GetStoredAsync(id);
    }

    private async Task<ReaderChange> ParseChangeAsync(
        CampaignAccess access,
        ChangeReaderRequest request,
        ReaderInfo current
    )
    {
        var zone = await grains.ValidateReaderZoneAsync(current.Campaign, request.Zone);
        await access.RequireAsync(Needs.Exists);
        if (request.NameSearch is "online" or "offline" && access.Campaign.Doors?.OfflineRoster is false)
        {
            throw ProblemException.ForField(
                "nameSearch",
                Translatable("The event’s settings do not allow search by name.")
            );
        }

        await grains.ValidateReaderZonesAsync(current.Campaign, request.Zones, zone);
        var timeZone = await rules.GetTimeZoneAsync(current.Campaign);
        return ReaderChangeParser.Parse(request with { Zone = zone }, current, timeZone);
    }

    private async Task<ReaderInfo> GetStoredAsync(Guid uuid) =>
        await grains.GetReaderGrain(uuid).GetAsync() ?? throw new ProblemException(TallyProblems.ReaderUnknown);

    private bool HasExpired(ReaderInfo reader, LinkEnd? linkEnd) =>
        ReaderRules.GetAccessStatus(new(reader, linkEnd), time.GetUtcNow()) == ReaderStatus.Expired;

    /// <summary>Looks up a reader and runs an audited operation on it.</summary>
    /// <param name="readerId">The reader's public ID or its UUID.</param>
    /// <param name="operation">
    /// The operation. It receives the reader's UUID and returns the updated reader, or its replacement.
    /// </param>
    private Task<ReaderInfo> WithReaderAsync(
        Caller caller,
        AuditAction action,
        string slug,
        string readerId,
        Func<CampaignAccess, Guid, Task<ReaderInfo?>> operation
    ) =>
        actions.RunAsync(
            caller,
            action,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                var id = await GetUuidAsync(slug, readerId);
                await access.RequireAsync(Needs.Open);

                // The reader was just found, so it can only be missing or refuse if its campaign has closed since.
                var reader = await operation(access, id) ?? throw new ProblemException(TallyProblems.CampaignClosed);
                return reader;
            },
            FormatAuditSubject
        );

    /// <summary>Returns the UUID of the campaign's reader that has this public ID or UUID, or null.</summary>
    /// <remarks>The caller checks the scope.</remarks>
    public async Task<Guid?> FindUuidAsync(string slug, string readerId)
    {
        if (!Uuids.TryParse(readerId, out var id))
        {
            return null;
        }

        RouteValues.ThrowIfInvalidSlug(slug);
        var readers = await store.ListReadersAsync(slug, CancellationToken.None);
        if (readers.FirstOrDefault(reader => ReaderRules.GetPublicId(reader.Id) == id) is { } listed)
        {
            return listed.Id;
        }

        // No reader has this public ID, so try it as a UUID. Calling the grain lets staff expire a reader even if it is
        // missing from the reader list.
        var stored = await grains.GetReaderGrain(id).GetAsync();
        return stored?.Campaign == slug ? id : null;
    }

    /// <summary>Like <see cref="FindUuidAsync"/>, but throws if there is no such reader.</summary>
    internal async Task<Guid> GetUuidAsync(string slug, string readerId) =>
        await FindUuidAsync(slug, readerId) ?? throw new ProblemException(TallyProblems.ReaderUnknown);

    private async Task<List<ReaderLine>> LoadReaderListAsync(string slug, CancellationToken cancellationToken)
    {
        RouteValues.ThrowIfInvalidSlug(slug);
        var readers = await store.ListReadersAsync(slug, cancellationToken);
        return await DescribeAllAsync(slug, readers, cancellationToken);
    }

    private async Task<List<ReaderLine>> DescribeAllAsync(
        string slug,
        IEnumerable<ReaderInfo> readers,
        CancellationToken cancellationToken
    )
    {
        var statistics = await grains.GetCampaignGrain(slug).GetStatisticsAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var counts = statistics.Readers.ToDictionary(count => count.ReaderId);
        var contacts = (await grains.GetReaderDirectoryGrain(slug).ReadContactsAsync())
            .Concat(await store.ListContactsAsync(slug, cancellationToken))
            .ToLookup(contact => contact.Reader);
        var doors = (await grains.GetCampaignGrain(slug).GetAsync())?.Doors;
        var warnings = (await speedWarnings.ListAsync(slug, cancellationToken)).ToDictionary(
            warning => warning.ReaderId,
            warning => (DateTimeOffset?)warning.DetectedAt
        );
        var dates = await linkDates.ReadAsync(slug, await rules.GetCurrentAsync(slug), cancellationToken);
        return
        [
            .. readers
                .OrderBy(reader => HasExpired(reader, dates.GetEnd(reader)))
                .ThenBy(reader => NameKey.From(reader.Name))
                .ThenBy(reader => reader.Id)
                .Select(reader =>
                    ToReaderLine(
                        ReaderRules.ApplyCampaignPermissions(reader, doors),
                        dates.GetEnd(reader),
                        contacts[reader.Id].MaxBy(contact => contact.At),
                        counts.GetValueOrDefault(reader.Id)
                    )
                )
                .Select(line => line with { SpeedWarningAt = warnings.GetValueOrDefault(line.Id) })
                .OrderBy(line => line.SpeedWarningAt is null),
        ];
    }

    private ReaderLine ToReaderLine(ReaderInfo reader, LinkEnd? linkEnd, ReaderContact? contact, ReaderCount? count)
    {
        var now = time.GetUtcNow();
        var seen = contact?.At ?? count?.LastReceivedAt;
        var status = ReaderRules.CheckCanRecordScans(reader, now) switch
        {
            _ when HasExpired(reader, linkEnd) => "ended",
            ReaderStatus.Early => "early",
            ReaderStatus.NotTallying => "verifying",
            _ when seen is null => "unused",
            _ when now - seen < OnlineThreshold => "online",
            _ => "offline",
        };
        return new ReaderLine(
            ReaderRules.GetPublicId(reader.Id),
            reader.Name,
            reader.Gate,
            WireNames.Format(reader.Direction),
            status,
            seen,
            contact?.Unsent,
            count?.Seen ?? 0,
            count?.First ?? 0,
            count?.LastReceivedAt,
            reader.ZoneId,
            reader.ZoneIds,
            reader.Supervisor is true,
            reader.WalkIns is true,
            reader.Tally,
            reader.ValidityStart,
            reader.ValidityEnd,
            reader.FollowsCampaign,
            reader.ReadableMetadata,
            reader.OfflineRoster,
            NameSearch: WireNames.Format(reader.NameSearch),
            LinkEnd: linkEnd?.At
        )
        {
            AwaitedDevices = reader.AwaitedDevices ?? [],
        };
    }
}
