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
        AudienceCount count;
        if (audience.Status == MessageAudience.WaitingStatus || !string.IsNullOrWhiteSpace(audience.Search))
        {
            count = AudienceCount.Of(await ListAsync(caller, slug, audience, cancellationToken));
        }
        else
        {
            await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Exists);
            var filter = await CreateFilterAsync(caller, slug, audience);
            await lists.WaitUntilCurrentAsync(slug, cancellationToken);
            count = await audiences.CountAsync(slug, filter, cancellationToken);
        }

        return new(count.Reached, count.Addresses, count.WithoutAddress);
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
            string?[] otherFilters = [audience.Zone, audience.Day, audience.Search, audience.Finding, audience.Pass];
            return otherFilters.All(string.IsNullOrEmpty)
                ? await store.ListWaitingAsync(slug, audience.SessionId, audience.Type, cancellationToken)
                : throw ProblemException.ForField(
                    "status",
                    Translatable("The waiting list can be filtered only by session and ticket type.")
                );
        }

        var filter = await CreateFilterAsync(caller, slug, audience);
        var exact = await codes.FindExactMatchAsync(slug, audience.Search, includeCodes: true, cancellationToken);
        await lists.WaitUntilCurrentAsync(slug, cancellationToken);
        var search = exact is null ? audience.Search : null;
        return await audiences.ListAddresseesAsync(slug, filter, search, exact, cancellationToken);
    }

    private async Task<AttendeeFilter> CreateFilterAsync(Caller caller, string slug, MessageAudience audience)
    {
        var query = new AttendeeQuery(audience.Status, audience.Zone, audience.Day, audience.Type)
        {
            SessionId = audience.SessionId,
            Pass = audience.Pass,
        };
        var filter = query.ToFilter(await rules.GetCurrentAsync(slug), time.GetUtcNow());
        return await lists.NarrowAsync(caller, slug, filter, audience.Finding);
    }
}
