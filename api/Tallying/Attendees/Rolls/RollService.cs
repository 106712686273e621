using Actors.Api.Pdf;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Counts, lists and prints the attendees who are present in a zone, and those who are missing.</summary>
internal sealed class RollService(
    RollStore store,
    ShownAnswerStore shownAnswers,
    EventSessionStore sessions,
    AttendeeListReader lists,
    EntryRulesLookup rulesLookup,
    AttendanceExportLimiter exportLimiter,
    ActionLimiter actionLimiter,
    FontLibrary fonts,
    CampaignActions actions,
    TimeProvider time
)
{
    private static readonly TimeSpan s_largeRollLifetime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_largeZoneCountsLifetime = TimeSpan.FromSeconds(30);

    public Task<RollCounts> CountAsync(
        Caller caller,
        string slug,
        RollQuery roll,
        CancellationToken cancellationToken
    ) =>
        lists.ReadWholeEventAsync(
            caller,
            slug,
            roll,
            s_largeRollLifetime,
            async cancel => await store.CountAsync(slug, await CreateFilterAsync(slug, roll, cancel), cancel),
            cancellationToken
        );

    /// <summary>Counts the current roll of each zone, by the zone's ID.</summary>
    public Task<Dictionary<string, RollCounts>> CountByZoneAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    ) =>
        lists.ReadWholeEventAsync(
            caller,
            slug,
            nameof(CountByZoneAsync),
            s_largeZoneCountsLifetime,
            async cancel =>
            {
                var main = await CreateFilterAsync(slug, new RollQuery(Zone.MainId), cancel);
                var zones = new Dictionary<string, RollCounts>(StringComparer.Ordinal);
                foreach (var zone in main.Rules.Zones)
                {
                    zones[zone.Id] = await store.CountAsync(slug, main with { Zone = zone }, cancel);
                }

                return zones;
            },
            cancellationToken
        );

    /// <summary>Counts the group by the zone where it was last counted. It is empty without head counts.</summary>
    public Task<IReadOnlyList<GroupPart>> CountGroupAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    ) =>
        lists.ReadWholeEventAsync<IReadOnlyList<GroupPart>>(
            caller,
            slug,
            nameof(CountGroupAsync),
            s_largeZoneCountsLifetime,
            async cancel =>
            {
                var main = await CreateFilterAsync(slug, new RollQuery(Zone.MainId), cancel);
                return main.Rules.Zones.FirstOrDefault(zone => zone.HeadCount) is { } stop
                    ? await store.CountGroupAsync(slug, main with { Zone = stop }, cancel)
                    : [];
            },
            cancellationToken
        );

    public async Task<ListPage<AttendeeLine>> ListRollAsync(
        Caller caller,
        string slug,
        RollQuery roll,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var filter = await CreateFilterAsync(slug, roll, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ListRoll);
        return await lists.ReadWholeEventAsync(
            caller,
            slug,
            (roll, query),
            s_largeRollLifetime,
            cancel => store.ListAsync(slug, filter, query, cancel),
            cancellationToken
        );
    }

    /// <summary>Completes a page of <see cref="ListRollAsync"/>, which has already recorded the read.</summary>
    public Task<Dictionary<Guid, LastSeen>> FindLastSeenAsync(
        Caller caller,
        string slug,
        ListPage<AttendeeLine> page,
        CancellationToken cancellationToken
    ) =>
        lists.ReadCachedAsync(
            caller,
            slug,
            page,
            getLifetime: null,
            cancel => store.FindLastSeenAsync(slug, page.Items.Select(line => line.Id), cancel),
            cancellationToken
        );

    /// <summary>Returns the sessions whose attendees are expected now.</summary>
    public async Task<IReadOnlyList<EventSession>> ListDueSessionsAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return (await CreateFilterAsync(slug, new RollQuery(Zone.MainId), cancellationToken)).Sessions;
    }

    /// <summary>Returns the sessions of a page's tickets. Attendees of any session can be present.</summary>
    public async Task<IReadOnlyDictionary<Guid, EventSession>> FindSessionsAsync(
        Caller caller,
        string slug,
        ListPage<AttendeeLine> page,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        return await sessions.FindManyAsync(slug, page.Items.Select(line => line.SessionId), cancellationToken);
    }

    /// <summary>Renders a roll as a PDF. It is audited and limited like the other exports of attendees.</summary>
    /// <param name="detailKeys">The keys of the metadata or data that get a column.</param>
    public Task<byte[]> ExportRollAsync(
        Caller caller,
        string slug,
        RollQuery roll,
        IReadOnlyList<string> detailKeys,
        Language language,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.ExportRoll,
            slug,
            Needs.Read | Needs.Exists | Needs.AnyState,
            async access =>
            {
                if (detailKeys.Count > PrintedRoll.MaxDetails)
                {
                    throw ProblemException.ForField("details", PrintedRoll.TooManyDetails);
                }

                await actionLimiter.CountExportAsync(caller, cancellationToken);
                using var lease = await exportLimiter.AcquireAsync(caller, cancellationToken);
                var filter = await CreateFilterAsync(slug, roll, cancellationToken);
                filter = filter with { IsForEvacuation = true };
                await lists.WaitUntilCurrentAsync(slug, cancellationToken);
                var lines = await store.ReadForPrintingAsync(
                    slug,
                    filter,
                    detailKeys,
                    PrintedRoll.MaxLines,
                    cancellationToken
                ) ?? throw new ProblemException(Problem.Invalid, PrintedRoll.TooManyLines);
                lines = await AddAnswersAsync(access.Campaign, lines, detailKeys, language, cancellationToken);
                using var pdf = new RollPdf(
                    fonts,
                    new PrintedRoll(access.Campaign.Name, filter, detailKeys, lines, language)
                );
                return pdf.Write(cancellationToken);
            }
        );

    /// <summary>Fills empty cells with sign-up answers. Choosing a column for printing discloses none.</summary>
    internal async Task<IReadOnlyList<PrintedRollLine>> AddAnswersAsync(
        CampaignInfo campaign,
        IReadOnlyList<PrintedRollLine> lines,
        IReadOnlyList<string> detailKeys,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var shown = new ShownDetails(detailKeys.Where(ShownDetails.ForAnswers(campaign.Doors).IncludesQuestion));
        var ids = lines.Select(line => line.Attendee.Id);
        var answers = await shownAnswers.ReadAsync(campaign.Slug, ids, shown, cancellationToken, language);
        return [.. lines.Select(line => line with { Details = [.. FillCells(line)] })];

        IEnumerable<string> FillCells(PrintedRollLine line) =>
            line.Details.Zip(detailKeys, (own, key) =>
                string.IsNullOrWhiteSpace(own) ? answers.Find(line.Attendee.Id, key) : own
            );
    }

    private async Task<RollFilter> CreateFilterAsync(string slug, RollQuery roll, CancellationToken cancellationToken)
    {
        var rules = await rulesLookup.GetCurrentAsync(slug);
        var zone = rules.FindZone(roll.Zone) ?? throw new ProblemException(EntryRulesProblems.ZoneUnknown);
        var filter = await store.SelectCurrentAsync(slug, rules, zone, time.GetUtcNow(), cancellationToken);
        filter = filter with { State = roll.ParseState(), Type = roll.ParseType() };
        if (roll.SessionId is not null)
        {
            var session = await sessions.FindAsync(slug, roll.SessionId, cancellationToken)
                ?? throw new ProblemException(TallyProblems.SessionUnknown);
            return filter with { Sessions = [session], ChosenPeriod = new TimeWindow(session.Start, session.End) };
        }

        if (AttendeeQuery.ParseDay(roll.Day, "day") is not { } day)
        {
            return filter;
        }

        if (rules.Event.HasSessions)
        {
            throw ProblemException.ForField(
                "day",
                Translatable("This event has sessions. Use 'sessionId' instead of 'day'.")
            );
        }

        return filter with
        {
            ChosenPeriod = ZoneDays.GetPeriod(rules, zone, day),
        };
    }
}
