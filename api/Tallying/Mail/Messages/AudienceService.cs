namespace Actors.Api.Tallying.Mail;

/// <summary>Finds the attendees that a message is for, with the filters and the search of the attendee list.</summary>
internal sealed class AudienceService(
    AttendeeMessageStore store,
    AttendeeListReader lists,
    AttendeeCodeLookup codes,
    EntryRulesLookup rules,
    CampaignActions actions,
    TimeProvider time
)
{
    public async Task<AudienceSize> CountAsync(
        Caller caller,
        string slug,
        MessageAudience audience,
        CancellationToken cancellationToken
    )
    {
        var all = await ListAsync(caller, slug, audience, cancellationToken);
        var reached = all.Select(addressee => addressee.Recipient).Where(key => key.Length > 0).ToList();
        return new(reached.Count, reached.Distinct(StringComparer.Ordinal).Count(), all.Count - reached.Count);
    }

    public async Task<IReadOnlyList<Addressee>> ListAsync(
        Caller caller,
        string slug,
        MessageAudience audience,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
        var query = new AttendeeQuery(audience.Status, audience.Zone, audience.Day, audience.Type);
        var filter = query.ToFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow());
        filter = await lists.NarrowToFindingAsync(caller, slug, filter, audience.Finding);
        var exact = await codes.FindExactMatchAsync(slug, audience.Search, includeCodes: true, cancellationToken);
        await lists.WaitUntilCurrentAsync(slug, cancellationToken);
        var search = exact is null ? audience.Search : null;
        return await store.ListAddresseesAsync(slug, filter, search, exact, cancellationToken);
    }
}
