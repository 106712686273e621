namespace Actors.Api.Tallying.Attendees;

/// <summary>Finds the limits that an action in the console would exceed, so that it can ask first.</summary>
/// <remarks>It refuses nothing. Doors, imports and the HTTP API issue tickets whatever the limits.</remarks>
internal sealed class PlaceForecastService(
    IGrainFactory grains,
    AttendanceStore attendees,
    EventSessionStore sessions,
    SignUpPageStore signUpPages,
    EntryRulesLookup rulesLookup,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>A ticket for every session is checked against this many of the next ones.</summary>
    private const int MaxSessions = 1_000;

    public async Task<IReadOnlyList<PlaceShortage>> ListShortagesAsync(
        Caller caller,
        string slug,
        IReadOnlyList<PlaceChange> changes,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.OrDesk | Needs.Exists);
        var ids = changes.Select(change => change.Certificate).OfType<Guid>().ToList();
        var found = ids.Count == 0 ? [] : await attendees.FindAsync(slug, ids, cancellationToken);
        var tickets = found.Select(attendee => attendee.Certificate).ToLookup(ticket => ticket.Id);
        return await ListShortagesAsync(slug, changes.Select(Apply), cancellationToken);

        (PlaceUse?, PlaceUse?) Apply(PlaceChange change)
        {
            if (change.Certificate is not { } id)
            {
                return (null, PlaceUse.ForNewTicket(change.Edit));
            }

            if (tickets[id].FirstOrDefault() is not { } ticket)
            {
                return (null, null);
            }

            var changed = change.Edit.ApplyTo(ticket) with { Revoked = ticket.Revoked && !change.Reinstates };
            return (PlaceUse.Of(ticket), PlaceUse.Of(changed));
        }
    }

    /// <summary>Returns the shortages in the order of the sessions, for a caller that is already authorised.</summary>
    public async Task<IReadOnlyList<PlaceShortage>> ListShortagesAsync(
        string slug,
        IEnumerable<(PlaceUse? Before, PlaceUse? After)> changes,
        CancellationToken cancellationToken
    )
    {
        var gains = CountGains(changes);
        if (!gains.Values.Any(gain => gain > 0))
        {
            return [];
        }

        var rules = await rulesLookup.GetCurrentAsync(slug);
        var grain = grains.GetSignUpGrain(slug);
        if (!rules.Event.HasSessions)
        {
            // The event's own limit belongs to its sign-up page.
            return await signUpPages.FindEventAsync(slug, cancellationToken) is { Settings.IsPublished: true }
                ? Compare(session: null, await grain.RefreshAsync(), gains, rules)
                : [];
        }

        var joined = await ListJoinedAsync(slug, [.. gains.Keys.Where(use => gains[use] > 0)], cancellationToken);
        var places = await grain.GetSessionPlacesAsync([.. joined.Select(session => session.Id)]);
        return
        [
            .. joined
                .Where(session => places.ContainsKey(session.Id))
                .SelectMany(session => Compare(session, places[session.Id], gains, rules)),
        ];
    }

    /// <summary>Returns how many more tickets of each kind there would be. The number can be negative.</summary>
    private static Dictionary<PlaceUse, int> CountGains(IEnumerable<(PlaceUse? Before, PlaceUse? After)> changes)
    {
        Dictionary<PlaceUse, int> gains = [];
        foreach (var (before, after) in changes)
        {
            if (before is not null)
            {
                gains[before] = gains.GetValueOrDefault(before) - 1;
            }

            if (after is not null)
            {
                gains[after] = gains.GetValueOrDefault(after) + 1;
            }
        }

        return gains;
    }

    private async Task<List<EventSession>> ListJoinedAsync(
        string slug,
        List<PlaceUse> uses,
        CancellationToken cancellationToken
    )
    {
        var named = await sessions.FindManyAsync(slug, uses.Select(use => use.SessionId), cancellationToken);
        var coming = uses.Exists(use => use is { SessionId: null, Scope: SessionScope.Every })
            ? await sessions.ListNextAsync(slug, time.GetUtcNow(), MaxSessions, cancellationToken)
            : [];
        return
        [
            .. named
                .Values.UnionBy(coming, session => session.Id)
                .Where(session => !session.IsCalledOff && time.GetUtcNow() < session.End)
                .OrderBy(session => session.Start),
        ];
    }

    private List<PlaceShortage> Compare(
        EventSession? session,
        SignUpPlaces places,
        Dictionary<PlaceUse, int> gains,
        EntryRules rules
    )
    {
        var now = time.GetUtcNow();
        var here = gains.Where(gain => gain.Key.TakesPlaceAt(session, rules, now)).ToList();
        List<PlaceShortage> shortages = [];
        foreach (var count in places.Types.Prepend(places.Total))
        {
            var added = here.Where(gain => count.Type is null || gain.Key.Type == count.Type).Sum(gain => gain.Value);
            if (added > 0 && count.Limit is { } limit && count.CountTaken() + added > limit)
            {
                shortages.Add(new(session, count.Type, limit, count.CountTaken(), added));
            }
        }

        return shortages;
    }
}
