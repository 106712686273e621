namespace Actors.Api.Tallying.Attendees;

/// <summary>Lists and searches a campaign's attendees.</summary>
internal sealed class AttendeeSearchService(
    AttendanceStore store,
    AttendeeListReader lists,
    AttendeeCodeLookup codes,
    EntryRulesLookup rules,
    EventSessionStore sessions,
    PollCache cache,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>
    /// Searches attendees by their certificate's UUID, QR text, data (the fields in the QR code) or metadata (those
    /// stored only on the server). Callers with the <c>tally.write</c> scope can also search by short code or barcode.
    /// </summary>
    public async Task<ListPage<AttendeeLine>> ListCertificatesAsync(
        Caller caller,
        string slug,
        ListQuery query,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var filter = await lists.CreateFilterAsync(caller, slug, filters);
        var includeCodes = caller.HasScope(TallyScopes.Write, slug);
        var exact = await codes.FindExactMatchAsync(slug, query.Search, includeCodes, cancellationToken);
        query = exact is null ? query : query with { Search = null };
        await access.RecordReadAsync(TallyAudit.ListCertificates);
        if (await codes.FindReplacedAsync(slug, exact, cancellationToken) is { } replaced)
        {
            return new([replaced], Total: 1);
        }

        if (exact is null && TypedQrText.IsQrText(query.Search))
        {
            return new([], Total: 0);
        }

        return await lists.ReadCachedAsync(
            caller,
            slug,
            (query, filters, exact),
            getLifetime: null,
            async cancel =>
            {
                var page = await store.ListAsync(slug, query, filter, exact, cancel);
                return await store.AddPassesAsync(page, filter.Rules, cancel);
            },
            cancellationToken
        );
    }

    /// <summary>Like <see cref="ListCertificatesAsync"/>, but with more details, and by surname by default.</summary>
    public async Task<ListPage<AttendeeListItem>> ListWithDetailsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        AttendeeQuery filters,
        CancellationToken cancellationToken
    )
    {
        query = query with { Sort = query.Sort ?? AttendanceStore.SurnameSort };
        var page = await ListCertificatesAsync(caller, slug, query, filters, cancellationToken);
        return await cache.ReadAsync(caller, page, AddDetailsAsync, cancellationToken);

        async Task<ListPage<AttendeeListItem>> AddDetailsAsync(CancellationToken cancel)
        {
            var items = await store.AddDetailsAsync(page, cancel);
            var found = await sessions.FindManyAsync(slug, page.Items.Select(line => line.SessionId), cancel);
            return items.Select(item =>
                item.Line.SessionId is { } id ? item with { Session = found.GetValueOrDefault(id) } : item
            );
        }
    }

    /// <summary>
    /// Finds attendees by a whole code, email address or ticket number, or else by parts of their name and of the
    /// shown details. <see cref="DeskService"/> limits and audits these calls.
    /// </summary>
    public async Task<ListPage<AttendeeLine>> FindByIdentityAsync(
        Caller caller,
        string slug,
        string search,
        ShownDetails details,
        int limit,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Desk | Needs.Exists);
        var found = await SearchByIdentityAsync(slug, search, details, limit, cancellationToken);
        return found.Total == 0 && await codes.WaitForShopAsync(slug, cancellationToken)
            ? await SearchByIdentityAsync(slug, search, details, limit, cancellationToken)
            : found;
    }

    private async Task<ListPage<AttendeeLine>> SearchByIdentityAsync(
        string slug,
        string search,
        ShownDetails details,
        int limit,
        CancellationToken cancellationToken
    )
    {
        await lists.WaitUntilCurrentAsync(slug, cancellationToken);

        var everybody = new AttendeeFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow());
        var query = new ListQuery(Limit: limit);
        if (SearchTerms.IsShortName(search))
        {
            var named = everybody with { WholeName = search };
            return await store.ListAsync(slug, query, named, certificate: null, cancellationToken);
        }

        var exact = await codes.FindExactMatchAsync(slug, search, includeCodes: true, cancellationToken);
        if (await codes.FindReplacedAsync(slug, exact, cancellationToken) is { } replaced)
        {
            return new([replaced], Total: 1);
        }

        var filter = exact is null ? everybody with { EmailOrReference = search } : everybody;
        var matches = await store.ListAsync(slug, query, filter, exact, cancellationToken);
        if (matches.Total > 0 || search.Length > ColumnText.MaxLength)
        {
            return matches;
        }

        var byName = everybody with { SearchedFields = new(details) };
        query = query with { Search = search };
        return await store.ListAsync(slug, query, byName, certificate: null, cancellationToken);
    }
}
