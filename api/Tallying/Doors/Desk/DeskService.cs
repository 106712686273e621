namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Finds single attendees for the check-in desk. The desk must not be able to copy the attendee list, so a search needs
/// a specific term, returns few results without paging, and is rate-limited and audited.
/// </summary>
internal sealed class DeskService(
    CampaignStore campaigns,
    AttendeeSearchService attendance,
    DeskAttendeeReader attendees,
    WalkInRenewer walkIns,
    EntryRulesLookup rules,
    ActionLimiter limiter,
    CampaignActions actions
)
{
    /// <summary>How many searches one token or user can make in ten minutes, in all campaigns together.</summary>
    public const int MaxSearches = 120;

    private const int MaxResults = 10;

    private static readonly ActionLimit s_searchLimit = ActionLimit.ForSearches("desk-searches", MaxSearches);

    /// <summary>Lists the campaigns at whose desk the caller works, newest first.</summary>
    public async Task<ListPage<CampaignLine>> ListCampaignsAsync(
        Caller caller,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        actions.AuthorizeForAnyCampaign(caller, Needs.Desk);
        var all = await campaigns.ListAsync(cancellationToken);
        return all.Where(line => line is { Stage: CampaignStage.Open, IsArchived: false })
            .Where(line => caller.HasScope(TallyScopes.Desk, line.Slug))
            .Page(query, line => line.Name);
    }

    /// <summary>Returns the campaign's name, and the rules that name its zones and ticket types.</summary>
    public async Task<(string Name, EntryRules Rules)> GetCampaignAsync(Caller caller, string slug)
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Desk | Needs.Stored);
        return (access.Campaign.Name, await rules.GetCurrentAsync(slug));
    }

    public async Task<ListPage<DeskAttendee>> SearchAtDeskAsync(
        Caller caller,
        string slug,
        string search,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Desk);
        if (!IsSearchable(search))
        {
            throw ProblemException.ForField(
                "search",
                Translatable(
                    "Enter at least three letters of a name or a shown detail, "
                        + "or a whole email address or ticket number."
                )
            );
        }

        await limiter.CountReadAsync(caller, TallyAudit.SearchAtDesk, s_searchLimit, slug, cancellationToken);
        var details = await attendees.GetShownDetailsAsync(slug);
        var page = await attendance.FindByIdentityAsync(
            caller,
            slug,
            search.Trim(),
            details,
            MaxResults,
            cancellationToken
        );
        await access.RecordReadAsync(TallyAudit.SearchAtDesk);
        return await attendees.AddDetailsAsync(slug, page, details, cancellationToken);
    }

    /// <summary>Returns the attendees who may be this person. The name and the address each count as a search.</summary>
    public async Task<IReadOnlyList<DeskAttendee>> FindNamesakesAsync(
        Caller caller,
        string slug,
        string name,
        string email,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Desk);
        var byName = (await SearchAsync(name)).Where(attendee => NameKey.AreSame(attendee.Name, name));

        // Relatives share an email address, so a match on the address also needs a similar name.
        var byAddress = (await SearchAsync(email)).Where(attendee =>
            attendee.Name.Length > 0 && !HolderChangeRules.IsAnotherPerson(new(attendee.Name, email), new(name, email))
        );
        return [.. byName.Concat(byAddress).DistinctBy(attendee => attendee.Id)];

        async Task<IReadOnlyList<DeskAttendee>> SearchAsync(string search) =>
            IsSearchable(search) ? (await SearchAtDeskAsync(caller, slug, search, cancellationToken)).Items : [];
    }

    /// <summary>Lists the unrevoked tickets of a booking. It counts as a search.</summary>
    public async Task<IReadOnlyList<DeskAttendee>> ListBookingAtDeskAsync(
        Caller caller,
        string slug,
        Guid booking,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Desk | Needs.Exists);
        await limiter.CountReadAsync(caller, TallyAudit.ViewBooking, s_searchLimit, slug, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ViewBooking);
        var tickets = await attendees.ListBookingAsync(slug, booking, cancellationToken);
        return tickets.Count > 0 ? tickets : throw new ProblemException(Problem.NotFound);
    }

    /// <inheritdoc cref="WalkInRenewer.RenewAsync" path="/summary"/>
    public Task<WalkInRenewal> RenewWalkInAsync(Caller caller, string slug, Guid id) =>
        actions.RunAsync(
            caller,
            TallyAudit.RenewWalkIn,
            slug,
            Needs.Write | Needs.OrDesk | Needs.Exists | Needs.Editable,
            $"{id}",
            _ => walkIns.RenewAsync(slug, id)
        );

    private static bool IsSearchable(string search) =>
        search.Length <= TypedQrText.MaxLength
        && TextRules.IsSingleLine(search)
        && (SearchTerms.IsSpecific(search) || SearchTerms.IsShortName(search));
}
