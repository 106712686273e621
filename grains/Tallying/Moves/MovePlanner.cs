namespace Actors.Tallying;

/// <summary>Finds the certificates and readers that move with an event. Previews and moves both use it.</summary>
public sealed class MovePlanner(TicketTimesStore tickets, CampaignStore campaigns, TimeProvider time)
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
        return new MoveCounts(moves.Count(move => move.IsChange), stranded, readers.Length);
    }

    internal async Task<TicketMove[]> PlanTicketsAsync(
        string campaign,
        EventTimeline timeline,
        CancellationToken cancellationToken
    )
    {
        var dated = await tickets.ListAsync(campaign, cancellationToken);
        return [.. dated.Select(ticket => new TicketMove(ticket.Certificate, ticket.Validity, ticket.Move(timeline)))];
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
}

/// <summary>How many certificates and readers move.</summary>
/// <param name="Stranded">The certificates whose own validity lies on days that the event loses.</param>
public sealed record MoveCounts(int Certificates, int Stranded, int Readers);

/// <summary>A certificate's validity before and after a move.</summary>
internal sealed record TicketMove(Guid Certificate, OwnValidity Before, OwnValidity After)
{
    public bool IsChange => Before != After;
}
