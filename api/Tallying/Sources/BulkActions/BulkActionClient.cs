namespace Actors.Api.Tallying.Sources;

/// <summary>Starts bulk actions in the silo, and waits for them. The calling service checks the scope.</summary>
internal sealed class BulkActionClient(
    IGrainFactory grains,
    BulkActionStore store,
    TicketUsageStore usages,
    PollCache cache
)
{
    /// <summary>Keeps a client that repeats its request during an outage from piling up work.</summary>
    private const int MaxRunningPerCampaign = 16;

    private static readonly Problem s_busy = new(
        "busy",
        503,
        Translatable("Too many actions on attendees are running. Try again in a minute.")
    );

    /// <summary>Stores and starts an action. Once this has returned, the action finishes even after a crash.</summary>
    /// <param name="audit">Writes further audit rows, before any ticket changes. The silo knows no caller.</param>
    public async Task<BulkAction> StartAsync(
        string slug,
        BulkCommand command,
        IEnumerable<BulkItem> items,
        Func<Task>? audit = null
    )
    {
        var others = await ListAsync(slug, followed: [], CancellationToken.None);
        if (others.Count(other => other.IsRunning) >= MaxRunningPerCampaign)
        {
            throw new ProblemException(s_busy);
        }

        var action = await store.AddAsync(slug, command, items, CancellationToken.None);
        if (audit is not null)
        {
            await audit();
        }

        await GetGrain(action).StartAsync();
        return action;
    }

    /// <summary>Waits for the end of an action, and returns the result for each ticket.</summary>
    /// <exception cref="ProblemException">An outage delays the action, or the campaign has been closed.</exception>
    public async Task<List<BulkItem>> WaitAsync(
        CampaignAccess access,
        BulkAction action,
        IProgress<WorkProgress>? observer
    )
    {
        try
        {
            await WorkPolling.WaitUntilDoneAsync(GetGrain(action).GetProgressAsync, observer);
        }
        finally
        {
            cache.Invalidate(access.Caller);
        }

        var items = await store.ListItemsAsync(action.Id, CancellationToken.None);
        await access.RequireAsync(Needs.Open);
        return items;
    }

    /// <summary>Dismisses a result that is complete. Any other stays in the console, which names the tickets.</summary>
    /// <exception cref="ProblemException">The action has failed for a ticket.</exception>
    public async Task DismissOrThrowAsync(BulkAction action, List<BulkItem> items)
    {
        if (!items.TrueForAll(item => item.IsSettled()))
        {
            throw new ProblemException(
                Problem.Internal,
                Translatable("Some tickets could not be processed. The list of attendees shows which ones.")
            );
        }

        await store.DismissAsync(action.Id, CancellationToken.None);
    }

    /// <summary>Returns the running actions, and those whose result has not been seen.</summary>
    /// <param name="followed">Actions to include even if their result has been dismissed.</param>
    public async Task<List<BulkActionState>> ListAsync(
        string slug,
        IEnumerable<BulkAction> followed,
        CancellationToken cancellationToken
    )
    {
        var states = new List<BulkActionState>();
        foreach (var action in (await store.ListAsync(slug, cancellationToken)).UnionBy(followed, known => known.Id))
        {
            if (action.IsFinished)
            {
                states.Add(new(action, new(WorkStatus.Done)));
            }
            else if (await GetGrain(action).GetProgressAsync() is { Status: not WorkStatus.Done } progress)
            {
                states.Add(new(action, progress));
            }
            else if (await store.FindAsync(action.Id, cancellationToken) is { IsFinished: true } finished)
            {
                // Otherwise the action was stored, but has not been started.
                states.Add(new(finished, new(WorkStatus.Done)));
            }
        }

        return states;
    }

    /// <summary>Reads the current names of tickets, because results store none. Null marks an erased ticket.</summary>
    public async Task<Dictionary<Guid, string?>> ReadNamesAsync(
        string slug,
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    )
    {
        var tickets = await ReadTicketsAsync(slug, ids, cancellationToken);
        return tickets.ToDictionary(pair => pair.Key, pair => GetName(pair.Value));
    }

    /// <summary>Returns null for an erased attendee.</summary>
    public static string? GetName(CertificateInfo ticket) => ticket.Erased ? null : ticket.Name;

    /// <summary>Returns the tickets of a report, without those that cannot be read.</summary>
    public async Task<Dictionary<Guid, CertificateInfo>> ReadTicketsAsync(
        string slug,
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    )
    {
        var tickets = new Dictionary<Guid, CertificateInfo>();
        foreach (var batch in ids.Chunk(BulkWriteSize.Small))
        {
            try
            {
                foreach (var (id, usage) in await usages.ReadAsync(slug, batch, cancellationToken))
                {
                    tickets[id] = usage.Ticket;
                }
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                // The action has logged the unreadable ticket. Its report must still be shown.
            }
        }

        return tickets;
    }

    private IBulkActionGrain GetGrain(BulkAction action) => grains.GetBulkActionGrain(action.Campaign, action.Id);
}
