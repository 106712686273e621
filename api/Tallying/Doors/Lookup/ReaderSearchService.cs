namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Finds attendees for a reader by name, email address or ticket number. Phones hold no addresses or numbers, not even
/// as hashes, because both are easy to guess. Here, each guess is rate-limited and audited.
/// </summary>
internal sealed class ReaderSearchService(
    IGrainFactory grains,
    AttendanceIndex index,
    AttendanceStore attendees,
    BookingStore bookings,
    ShownAnswerStore shownAnswers,
    WalkInRenewer walkIns,
    EntryRulesLookup rules,
    ActionLimiter limiter,
    AuditTrail audit,
    TimeProvider time
)
{
    private const int MaxResults = 20;

    private static readonly ActionLimit s_searchLimit = ActionLimit.ForSearches("reader-searches", max: 60);

    /// <param name="caller">The reader, as the audit log shows it.</param>
    public async Task<FoundCertificates> SearchOnReaderAsync(
        Caller caller,
        ReaderInfo reader,
        string search,
        CancellationToken cancellationToken
    )
    {
        var text = search.Trim();
        if (text.Length is 0 or > ColumnText.MaxLength || !TextRules.IsSingleLine(text))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "Enter at least three letters of a name or a shown detail, "
                        + "or a whole email address or ticket number."
                )
            );
        }

        await limiter.CountReadAsync(
            caller,
            TallyAudit.LookUpOnReader,
            s_searchLimit,
            reader.Campaign,
            cancellationToken
        );
        var campaign = await grains.GetCampaignGrain(reader.Campaign).GetAsync();
        if (campaign is null or { Lifecycle.Stage: >= CampaignStage.Deleting })
        {
            throw new ProblemException(TallyProblems.CampaignUnknown);
        }

        if (ReaderRules.GetNameSearch(reader, campaign.Doors) == NameSearch.None)
        {
            await audit.AddAsync(
                caller,
                TallyAudit.LookUpOnReader,
                TallyProblems.NamesNotAllowed.Status,
                reader.Campaign
            );
            throw new ProblemException(TallyProblems.NamesNotAllowed);
        }

        // The index falls behind while the doors are busy. It can then lack a new attendee.
        var isCurrent = await index.TryCatchUpAsync(reader.Campaign, cancellationToken);
        var details = ShownDetails.For(reader, campaign.Doors);
        var ids = await FindIdsAsync(reader.Campaign, text, details, cancellationToken);
        await audit.AddAccessAsync(caller, TallyAudit.LookUpOnReader, TallyAuditSubjects.Campaign(reader.Campaign));
        if (ids.Count == 0 && !isCurrent)
        {
            throw new ProblemException(TallyProblems.AttendeeListUpdating);
        }

        var reads = ids.Take(MaxResults).Select(id => grains.GetCertificateGrain(id).GetAsync());
        var certificates = (await Task.WhenAll(reads)).OfType<CertificateInfo>().Where(found => !found.Erased).ToList();
        var renewable = reader.WalkIns is true
            ? await walkIns.ListRenewableAsync(reader.Campaign, certificates, cancellationToken)
            : [];
        var answers = await shownAnswers.ReadAsync(reader.Campaign, ids, details, cancellationToken);
        return new FoundCertificates(
            [.. certificates.Select(found => ReaderCertificates.ForSearch(found, details, answers))],
            ids.Count > MaxResults,
            renewable.IsEmpty ? null : [.. renewable]
        );
    }

    private async Task<List<Guid>> FindIdsAsync(
        string campaign,
        string text,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        if (
            Guid.TryParse(text, out var booking)
            && await bookings.ListTicketsAsync(campaign, booking, cancellationToken) is { IsEmpty: false } tickets
        )
        {
            return [.. tickets.Select(ticket => ticket.Id)];
        }

        var now = time.GetUtcNow();
        var exact = await attendees.FindByEmailOrReferenceAsync(campaign, text, now, MaxResults + 1, cancellationToken);
        var isShortName = SearchTerms.IsShortName(text);
        if (!exact.IsEmpty || !(isShortName || SearchTerms.IsSpecific(text)))
        {
            return [.. exact];
        }

        var filter = new AttendeeFilter(await rules.GetCurrentAsync(campaign), now)
        {
            SearchedFields = isShortName ? null : new(details, IncludesData: true),
            WholeName = isShortName ? text : null,
        };
        var query = new ListQuery(isShortName ? null : text, Limit: MaxResults + 1);
        var named = await attendees.ListAsync(campaign, query, filter, certificate: null, cancellationToken);
        return [.. named.Items.Select(line => line.Id)];
    }
}
