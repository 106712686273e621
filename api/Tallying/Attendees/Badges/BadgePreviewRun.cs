namespace Actors.Api.Tallying.Attendees;

/// <summary>When and for what a preview was made. It lays out every badge, so it must not be repeated often.</summary>
/// <param name="TicketCount">The number of the event's printable tickets at the time.</param>
/// <param name="BadgeCount">The number of those tickets that matched the request.</param>
internal sealed record BadgePreviewRun(
    PrintBadgesRequest Request,
    int TicketCount,
    int BadgeCount,
    DateTimeOffset StartedAt,
    DateTimeOffset EndedAt
)
{
    private const int MaxSmallEvent = 1_000;

    /// <summary>A large event's preview waits this many times its own duration before it is repeated.</summary>
    private const int PauseRatio = 50;

    /// <summary>Returns whether to make the preview again.</summary>
    /// <param name="labelsToSkip">The labels that are already used on the first sheet.</param>
    public bool IsDue(PrintBadgesRequest request, int ticketCount, int labelsToSkip, DateTimeOffset now)
    {
        if (request != Request)
        {
            return true;
        }

        if (ticketCount == TicketCount)
        {
            return false;
        }

        // The page offers one link for each PDF, so it must not wait if the new badges may need another one.
        var format = LabelFormat.GetByName(request.Format);
        var labels = BadgeCount == 0 ? 0 : BadgeCount + labelsToSkip;
        var added = Math.Max(0, ticketCount - TicketCount);
        return TicketCount <= MaxSmallEvent
            || format.CountFiles(labels + added) > format.CountFiles(labels)
            || now - EndedAt >= (EndedAt - StartedAt) * PauseRatio;
    }
}
