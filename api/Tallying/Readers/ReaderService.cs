using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying;

/// <summary>
/// Staff operations on a campaign's readers. Readers are identified by public ID, because a reader's UUID is its
/// credential.
/// </summary>
public sealed class ReaderService(
    IGrainFactory grains,
    CampaignStore store,
    SpeedWarningStore speedWarnings,
    IReaderBadgePrinting badges,
    PollCache cache,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>
    /// How long a reader is shown as online after its last request. An open page syncs every 30 seconds.
    /// </summary>
    private static readonly TimeSpan s_onlineThreshold = TimeSpan.FromSeconds(45);

    /// <summary>Lists the readers by name. Those with a speed warning come first, and expired ones last.</summary>
    public async Task<ListPage<ReaderLine>> ListReadersAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var lines = await cache.ReadAsync(caller, slug, cancel => LoadReaderListAsync(slug, cancel), cancellationToken);
        return lines.Page(
            query,
            line => $"{line.Name} {line.Gate}",
            ("name", line => line.Name),
            ("lastSeen", line => line.LastSeen),
            ("scans", line => line.Scans)
        );
    }

    /// <summary>Returns one item of the list of readers, or null if no reader has this public ID.</summary>
    public async Task<ReaderLine?> FindReaderLineAsync(
        Caller caller,
        string slug,
        Guid readerId,
        CancellationToken cancellationToken
    )
    {
        caller.EnsureScope(TallyScopes.Read, slug);
        var lines = await cache.ReadAsync(caller, slug, cancel => LoadReaderListAsync(slug, cancel), cancellationToken);
        return lines.Find(line => line.ReaderId == readerId);
    }

    /// <summary>
    /// Creates a reader that can record scans. The campaign's settings determine which attendee data it can see.
    /// </summary>
    /// <param name="uuid">
    /// The UUID for the new reader, or null to generate one. Passing a random UUID makes the call idempotent.
    /// </param>
    public Task<ReaderLink> AddReaderAsync(Caller caller, string slug, ReaderSettings settings, Guid? uuid) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            slug,
            async () =>
            {
                if (uuid == Guid.Empty)
                {
                    throw new ProblemException(Problem.Invalid, Translatable("'uuid' must not be all zeros."));
                }

                await grains.EnsureCampaignIsEditableAsync(slug);
                var campaign = ValidateSlug(slug);
                var (name, gate, direction) = ParseSettings(settings);
                var reader = new ReaderInfo(
                    campaign,
                    name,
                    [],
                    Tally: true,
                    OfflineRoster: false,
                    ValidityStart: null,
                    ValidityEnd: null,
                    gate,
                    direction,
                    FollowsCampaign: true,
                    Zone: await grains.ValidateReaderZoneAsync(campaign, settings.Zone),
                    Supervisor: settings.Supervisor,
                    WalkIns: settings.WalkIns
                );
                var id = uuid ?? Guid.NewGuid();
                var status = await grains.GetReaderGrain(id).CreateAsync(reader);
                cache.Invalidate(caller);
                if (TallyProblems.FromStatus(status) is { } problem)
                {
                    throw new ProblemException(problem);
                }

                return ToLink(caller, await grains.GetReaderGrain(id).GetAsync());
            },
            FormatAuditSubject
        );

    /// <summary>Returns the URL that opens a reader. The call is audited because the URL is a credential.</summary>
    public Task<ReaderLink> GetReaderLinkAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, id => grains.GetReaderGrain(id).GetAsync());

    public Task<ReaderLink> UpdateReaderAsync(Caller caller, string slug, string readerId, ReaderSettings settings) =>
        WithReaderAsync(caller, slug, readerId, async id =>
        {
            var (name, gate, direction) = ParseSettings(settings);
            var zone = await grains.ValidateReaderZoneAsync(slug, settings.Zone);
            if (settings.WalkIns is true && await grains.GetReaderGrain(id).GetAsync() is { Tally: false })
            {
                throw new ProblemException(Problem.Invalid, ReaderBody.WalkInsNeedTallying);
            }

            return await grains
                .GetReaderGrain(id)
                .UpdateAsync(name, gate, direction, zone, settings.Supervisor, settings.WalkIns);
        });

    public Task<ReaderLink> EndReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, id => grains.GetReaderGrain(id).EndAsync());

    /// <summary>Reactivates an expired reader, so that a recovered phone can upload its remaining scans.</summary>
    public Task<ReaderLink> ReopenReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, id => grains.GetReaderGrain(id).ReopenAsync());

    /// <summary>
    /// Expires a reader and creates a replacement with the same settings. A retry returns the same replacement, unless
    /// the replacement has expired too.
    /// </summary>
    public Task<ReaderLink> ReplaceReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, async id =>
        {
            var replacement = await grains.GetReaderGrain(id).ReplaceAsync();
            if (replacement is not null)
            {
                await badges.MovePairingAsync(id, replacement.Id, CancellationToken.None);
            }

            return replacement;
        });

    public Task<ReaderLink> DismissSpeedWarningAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, async id =>
        {
            await grains.GetReaderGrain(id).DismissSpeedWarningAsync();
            return await grains.GetReaderGrain(id).GetAsync();
        });

    private static string FormatAuditSubject(ReaderLink link) => $"reader {link.ReaderId} {link.Name}";

    private static string ValidateSlug(string slug) =>
        TextRules.IsSlug(slug) ? slug : throw new ProblemException(TallyProblems.CampaignUnknown);

    private static ReaderLink ToLink(Caller caller, ReaderInfo? reader)
    {
        if (reader is null)
        {
            throw new ProblemException(TallyProblems.ReaderUnknown);
        }

        var url = ReaderEndpoints.GetUrl(caller, reader.Campaign, reader.Id);
        return new(ReaderRules.GetPublicId(reader.Id), reader.Name, url);
    }

    private static (string Name, string? Gate, ReaderDirection Direction) ParseSettings(ReaderSettings settings)
    {
        ProblemException.ThrowIfInvalid(settings);
        var gate = string.IsNullOrWhiteSpace(settings.Gate) ? null : settings.Gate;
        return (settings.Name.Trim(), gate, WireNames.ParseDirection(settings.Direction)!.Value);
    }

    private bool HasExpired(ReaderInfo reader) =>
        ReaderRules.GetValidityStatus(reader, time.GetUtcNow()) == ReaderStatus.Expired;

    /// <summary>Looks up a reader and runs an audited operation on it.</summary>
    /// <param name="readerId">The reader's public ID or its UUID.</param>
    /// <param name="operation">
    /// The operation. It receives the reader's UUID and returns the updated reader, or its replacement.
    /// </param>
    private Task<ReaderLink> WithReaderAsync(
        Caller caller,
        string slug,
        string readerId,
        Func<Guid, Task<ReaderInfo?>> operation,
        [CallerMemberName] string action = ""
    ) =>
        audit.DoForCampaignAsync(
            caller,
            TallyScopes.Write,
            slug,
            slug,
            async () =>
            {
                var id = await FindUuidAsync(slug, readerId) ?? throw new ProblemException(TallyProblems.ReaderUnknown);
                await grains.EnsureCampaignIsOpenAsync(slug);

                // The reader was just found, so it can only be missing or refuse if its campaign has closed since.
                var reader = await operation(id) ?? throw new ProblemException(TallyProblems.CampaignClosed);
                cache.Invalidate(caller);
                return ToLink(caller, reader);
            },
            FormatAuditSubject,
            action
        );

    /// <summary>Returns the UUID of the campaign's reader that has this public ID or UUID, or null.</summary>
    /// <remarks>The caller checks the scope.</remarks>
    public async Task<Guid?> FindUuidAsync(string slug, string readerId)
    {
        if (!Uuids.TryParse(readerId, out var id))
        {
            return null;
        }

        var readers = await store.ListReadersAsync(ValidateSlug(slug), CancellationToken.None);
        if (readers.FirstOrDefault(reader => ReaderRules.GetPublicId(reader.Id) == id) is { } listed)
        {
            return listed.Id;
        }

        // No reader has this public ID, so try it as a UUID. Calling the grain lets staff expire a reader even if it is
        // missing from the reader list.
        var stored = await grains.GetReaderGrain(id).GetAsync();
        return stored?.Campaign == slug ? id : null;
    }

    private async Task<List<ReaderLine>> LoadReaderListAsync(string slug, CancellationToken cancellationToken)
    {
        var statistics = await grains.GetCampaignGrain(ValidateSlug(slug)).GetStatisticsAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var counts = statistics.Readers.ToDictionary(count => count.ReaderId);
        var contacts = (await grains.GetReaderDirectoryGrain(slug).ReadContactsAsync())
            .Concat(await store.ListContactsAsync(slug, cancellationToken))
            .ToLookup(contact => contact.Reader);
        var readers = await store.ListReadersAsync(slug, cancellationToken);
        var warnings = (await speedWarnings.ListAsync(slug, cancellationToken)).ToDictionary(
            warning => warning.ReaderId,
            warning => (DateTimeOffset?)warning.DetectedAt
        );
        return
        [
            .. readers
                .OrderBy(HasExpired)
                .ThenBy(reader => NameKey.From(reader.Name))
                .ThenBy(reader => reader.Id)
                .Select(reader =>
                    ToReaderLine(
                        reader,
                        contacts[reader.Id].MaxBy(contact => contact.At),
                        counts.GetValueOrDefault(reader.Id)
                    )
                )
                .Select(line => line with { SpeedWarningAt = warnings.GetValueOrDefault(line.ReaderId) })
                .OrderBy(line => line.SpeedWarningAt is null),
        ];
    }

    private ReaderLine ToReaderLine(ReaderInfo reader, ReaderContact? contact, ReaderCount? count)
    {
        var now = time.GetUtcNow();
        var seen = contact?.At ?? count?.LastReceivedAt;
        var status = ReaderRules.CheckCanRecordScans(reader, now) switch
        {
            ReaderStatus.Expired => "ended",
            ReaderStatus.Early => "early",
            ReaderStatus.NotTallying => "verifying",
            _ when seen is null => "unused",
            _ when now - seen < s_onlineThreshold => "online",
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
            reader.Supervisor is true,
            reader.WalkIns is true
        );
    }
}
