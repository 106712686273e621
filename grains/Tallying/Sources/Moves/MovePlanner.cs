namespace Actors.Tallying.Sources;

/// <summary>Finds the certificates and readers that move with an event. Previews and moves both use it.</summary>
public sealed class MovePlanner(TicketTimesStore tickets, VisitStore visits, CampaignStore campaigns, TimeProvider time)
{
    /// <summary>Counts what a new schedule would change.</summary>
    public async Task<MoveCounts> CountAsync(
        string campaign,
        EntryRulesHistory history,
        EventDetails schedule,
        CancellationToken cancellationToken
    )
    {
        var timeline = new EventTimeline(history, schedule);
        var before = history.GetCurrent();
        var after = before with { Event = schedule };
        var moves = await PlanTicketsAsync(campaign, timeline, cancellationToken);
        var stranded = moves
            .CountBy(move => (Before: move.Before.ToWindow(), After: move.After.ToWindow()))
            .Where(group => DayRange.IsOnEvent([group.Key.Before], before))
            .Where(group => MovedRules.IsOutsideEvent([group.Key.After], after))
            .Sum(group => group.Value);
        var readers = await ListReadersAsync(campaign, timeline, cancellationToken);
        var now = time.GetUtcNow();
        return new MoveCounts(
            Certificates: moves.Count(move => move is { IsChange: true, IsPast: false }),
            PastCertificates: moves.Count(move => move is { IsChange: true, IsPast: true }),
            Revived: moves.Count(move => !move.IsPast && move.Before.End <= now && move.After.End > now),
            stranded,
            readers.Length,
            TookPlace: (await FindPastEditionsAsync(campaign, timeline, cancellationToken)).Exist
        );
    }

    internal async Task<TicketMove[]> PlanTicketsAsync(
        string campaign,
        EventTimeline timeline,
        CancellationToken cancellationToken
    )
    {
        var dated = await tickets.ListAsync(campaign, cancellationToken);
        var past = await FindPastEditionsAsync(campaign, timeline, cancellationToken);
        return [.. dated.Select(Plan)];

        TicketMove Plan(DatedTicket ticket) =>
            new(ticket.Certificate, ticket.Validity, ticket.Move(timeline), past.Include(ticket.Validity));
    }

    internal async Task<ReaderInfo[]> ListReadersAsync(
        string campaign,
        EventTimeline timeline,
        CancellationToken cancellationToken
    )
    {
        var readers = await campaigns.ListReadersAsync(campaign, cancellationToken);
        return [.. readers.Where(reader => ReaderRules.Move(reader, timeline, time.GetUtcNow()) != reader)];
    }

    private async Task<PastEditions> FindPastEditionsAsync(
        string campaign,
        EventTimeline timeline,
        CancellationToken cancellationToken
    )
    {
        var attended = new List<DayRange>();
        foreach (var dates in timeline.FormerDates)
        {
            if (await visits.HasEntriesAsync(campaign, timeline.Latest, dates, cancellationToken))
            {
                attended.Add(dates);
            }
        }

        return new PastEditions(attended, timeline.Latest, time.GetUtcNow());
    }
}

/// <summary>How many certificates and readers move.</summary>
/// <param name="PastCertificates">The further certificates that move only on request.</param>
/// <param name="Revived">Those of <paramref name="Certificates"/> that have expired and become valid again.</param>
/// <param name="Stranded">The certificates whose own validity lies on days that the event loses.</param>
/// <param name="TookPlace">Whether any attendee checked in on dates that the event has left.</param>
public sealed record MoveCounts(
    int Certificates,
    int PastCertificates,
    int Revived,
    int Stranded,
    int Readers,
    bool TookPlace
);

/// <summary>A certificate's validity before and after a move.</summary>
/// <param name="IsPast">Whether it belongs to <see cref="PastEditions"/>.</param>
internal sealed record TicketMove(Guid Certificate, OwnValidity Before, OwnValidity After, bool IsPast)
{
    public bool IsChange => Before != After;
}
