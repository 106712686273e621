using System.Runtime.CompilerServices;

namespace Actors.Api.Tallying;

/// <summary>What the staff do with a campaign's readers. They are named by their public ids, since a reader's uuid is its key.</summary>
internal sealed class ReaderService(
    IGrainFactory grains,
    CampaignStore store,
    CertificateSecrets secrets,
    PollCache cache,
    AuditTrail audit,
    TimeProvider time
)
{
    /// <summary>An open page synchronises every 30 seconds.</summary>
    private static readonly TimeSpan s_onlineFor = TimeSpan.FromSeconds(45);

    /// <summary>By name, those that were ended last.</summary>
    public async Task<ListPage<ReaderLine>> ListReadersAsync(
        Caller caller,
        string slug,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.TallyRead);
        return (await cache.ReadAsync(caller, slug, cancel => ReadLinesAsync(slug, cancel), cancellationToken)).Page(
            query,
            line => $"{line.Name} {line.Gate}",
            ("name", line => line.Name),
            ("lastSeen", line => line.LastSeen),
            ("scans", line => line.Scans)
        );
    }

    /// <summary>Makes a reader that tallies and sees what the campaign's settings allow.</summary>
    /// <param name="uuid">Its key, random; with the same one the call can be repeated. Null to have one made.</param>
    public Task<ReaderLink> AddReaderAsync(Caller caller, string slug, ReaderSettings settings, Guid? uuid) =>
        audit.DoAsync(
            caller,
            Scopes.TallyWrite,
            slug,
            async () =>
            {
                var id =
                    uuid == Guid.Empty
                        ? throw new ProblemException(Problem.Invalid, "'uuid' is all zeros.")
                        : uuid ?? Guid.NewGuid();
                var reader = new ReaderInfo(
                    Checked(slug),
                    "",
                    [],
                    Tally: true,
                    OfflineRoster: false,
                    ValidityStart: null,
                    ValidityEnd: null,
                    FollowsCampaign: true
                );
                return await CreateAsync(caller, Apply(settings, reader with { Id = id }));
            },
            Describe
        );

    /// <summary>It is logged, since the link opens the reader.</summary>
    public Task<ReaderLink> GetReaderLinkAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, reader => Task.FromResult(LinkOf(caller, reader)));

    public Task<ReaderLink> UpdateReaderAsync(Caller caller, string slug, string readerId, ReaderSettings settings) =>
        WithReaderAsync(caller, slug, readerId, reader => SaveAsync(caller, Apply(settings, reader)));

    public Task<ReaderLink> EndReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, reader => SaveAsync(caller, Ended(reader)));

    /// <summary>Lets an ended reader work again, so that a phone that turns up can hand in what it holds.</summary>
    public Task<ReaderLink> ReopenReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, reader => SaveAsync(caller, Reopened(reader)));

    /// <summary>Ends a reader and makes another like it. Repeating it gives the same one, as long as that has not ended.</summary>
    public Task<ReaderLink> ReplaceReaderAsync(Caller caller, string slug, string readerId) =>
        WithReaderAsync(caller, slug, readerId, async reader =>
        {
            var secret = (await secrets.FindAsync(slug))!;
            var id = secret.ReplacementOf(reader.Id);
            while (await grains.GetReaderGrain(id).GetAsync() is { } earlier && HasEnded(earlier))
            {
                id = secret.ReplacementOf(id);
            }

            var link = await CreateAsync(caller, Reopened(reader) with { Id = id });
            await SaveAsync(caller, Ended(reader));
            return link;
        });

    private static string Describe(ReaderLink link) => $"reader {link.ReaderId} {link.Name}";

    private static string Checked(string slug) =>
        Texts.IsSlug(slug) ? slug : throw new ProblemException(TallyProblems.CampaignUnknown);

    private static ReaderLink LinkOf(Caller caller, ReaderInfo reader) =>
        new(ReaderRules.PublicId(reader.Id), reader.Name, ReaderEndpoints.Url(caller, reader.Campaign, reader.Id));

    private static ReaderInfo Apply(ReaderSettings settings, ReaderInfo reader)
    {
        ProblemException.ThrowIfInvalid(settings);
        var gate = string.IsNullOrWhiteSpace(settings.Gate) ? null : settings.Gate;
        return reader with
        {
            Name = settings.Name.Trim(),
            Gate = gate,
            Direction = Names.DirectionOf(settings.Direction)!.Value,
        };
    }

    private bool HasEnded(ReaderInfo reader) => ReaderRules.MayOpen(reader, time.GetUtcNow()) == ReaderStatus.Expired;

    private ReaderInfo Ended(ReaderInfo reader) =>
        HasEnded(reader) ? reader : reader with { ValidityEnd = time.GetUtcNow() };

    private ReaderInfo Reopened(ReaderInfo reader) => HasEnded(reader) ? reader with { ValidityEnd = null } : reader;

    /// <param name="readerId">The public id, or the uuid that events and statistics give under this name.</param>
    private Task<ReaderLink> WithReaderAsync(
        Caller caller,
        string slug,
        string readerId,
        Func<ReaderInfo, Task<ReaderLink>> act,
        [CallerMemberName] string action = ""
    ) =>
        audit.DoAsync(
            caller,
            Scopes.TallyWrite,
            slug,
            async () =>
            {
                var readers = Uuids.TryParse(readerId, out var id)
                    ? await store.ListReadersAsync(Checked(slug), CancellationToken.None)
                    : [];
                var found = readers.FirstOrDefault(reader => reader.Id == id || ReaderRules.PublicId(reader.Id) == id);
                return await act(found ?? throw new ProblemException(TallyProblems.ReaderUnknown));
            },
            Describe,
            action
        );

    private async Task<ReaderLink> CreateAsync(Caller caller, ReaderInfo reader) =>
        await grains.GetReaderGrain(reader.Id).GetAsync() is { } known && known.Campaign == reader.Campaign
            ? LinkOf(caller, known)
            : await SaveAsync(caller, reader);

    private async Task<ReaderLink> SaveAsync(Caller caller, ReaderInfo reader)
    {
        var status = await grains.GetReaderGrain(reader.Id).SaveAsync(reader);
        cache.Invalidate(caller);
        return TallyProblems.Of(status) is { } problem ? throw new ProblemException(problem) : LinkOf(caller, reader);
    }

    private async Task<List<ReaderLine>> ReadLinesAsync(string slug, CancellationToken cancellationToken)
    {
        var statistics = await grains.GetCampaignGrain(Checked(slug)).GetStatisticsAsync()
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
        var counts = statistics.Readers.ToDictionary(count => count.ReaderId);
        var contacts = (await grains.GetReaderDirectoryGrain(slug).ReadContactsAsync())
            .Concat(await store.ListContactsAsync(slug, cancellationToken))
            .ToLookup(contact => contact.Reader);
        var readers = await store.ListReadersAsync(slug, cancellationToken);
        return
        [
            .. readers
                .OrderBy(HasEnded)
                .ThenBy(reader => NameKey.Of(reader.Name))
                .ThenBy(reader => reader.Id)
                .Select(reader =>
                    LineOf(
                        reader,
                        contacts[reader.Id].MaxBy(contact => contact.At),
                        counts.GetValueOrDefault(reader.Id)
                    )
                ),
        ];
    }

    private ReaderLine LineOf(ReaderInfo reader, ReaderContact? contact, ReaderCount? count)
    {
        var (now, seen) = (time.GetUtcNow(), contact?.At ?? count?.LastReceivedAt);
        var status = ReaderRules.MayTally(reader, now) switch
        {
            ReaderStatus.Expired => "ended",
            ReaderStatus.Early => "early",
            ReaderStatus.NotTallying => "verifying",
            _ => seen is null ? "unused"
            : now - seen < s_onlineFor ? "online"
            : "offline",
        };
        return new ReaderLine(
            ReaderRules.PublicId(reader.Id),
            reader.Name,
            reader.Gate,
            Names.Of(reader.Direction),
            status,
            seen,
            contact?.Unsent,
            count?.Seen ?? 0,
            count?.First ?? 0,
            count?.LastReceivedAt
        );
    }
}

/// <summary>What the staff choose for a reader.</summary>
/// <param name="Direction">entry (the default), exit or both.</param>
public sealed record ReaderSettings(
    [property:
        Required,
        StringLength(Texts.MaxNameLength),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)
    ]
        string Name,
    [property: StringLength(100), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? Gate = null,
    [property: RegularExpression("entry|exit|both")] string? Direction = null
);

/// <summary>What is handed to a volunteer.</summary>
/// <param name="ReaderId">The reader's public id.</param>
/// <param name="Url">The reader's page; whoever has it can scan.</param>
public sealed record ReaderLink(Guid ReaderId, string Name, string Url);

/// <summary>A reader in a list.</summary>
/// <param name="ReaderId">Its public id, which opens nothing.</param>
/// <param name="Status">unused, online, offline, early, ended, or verifying for one that does not tally.</param>
/// <param name="Unsent">Scans that its page still held when it was last seen; null if it did not say.</param>
/// <param name="Entries">Of its scans, those that let somebody in.</param>
public sealed record ReaderLine(
    Guid ReaderId,
    string Name,
    string? Gate,
    string Direction,
    string Status,
    DateTimeOffset? LastSeen,
    int? Unsent,
    long Scans,
    long Entries,
    DateTimeOffset? LastScan
);
