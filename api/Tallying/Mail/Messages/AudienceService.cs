namespace Actors.Api.Tallying.Mail;

/// <summary>Finds the attendees that a message is for, with the filters and the search of the attendee list.</summary>
internal sealed class AudienceService(
    AttendeeMessageStore store,
    AudienceStore audiences,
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
        if (audience.Status == MessageAudience.WaitingStatus)
        {
            // Ignoring a filter would write to more people than were asked for.
            string?[] otherFilters = [audience.Zone, audience.Day, audience.Search, audience.Finding];
            return otherFilters.All(string.IsNullOrEmpty)
                ? await store.ListWaitingAsync(slug, audience.SessionId, audience.Type, cancellationToken)
                : throw ProblemException.ForField(
                    "status",
                    Translatable("The waiting list can be filtered only by session and ticket type.")
                );
        }

        var query = new AttendeeQuery(audience.Status, audience.Zone, audience.Day, audience.Type)
        {
            SessionId = audience.SessionId,
        };
        var filter = query.ToFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow());
        filter = await lists.NarrowToFindingAsync(caller, slug, filter, audience.Finding);
        var exact = await codes.FindExactMatchAsync(slug, audience.Search, includeCodes: true, cancellationToken);
        await lists.WaitUntilCurrentAsync(slug, cancellationToken);
        var search = exact is null ? audience.Search : null;
        return await audiences.ListAddresseesAsync(slug, filter, search, exact, cancellationToken);
    }
}
