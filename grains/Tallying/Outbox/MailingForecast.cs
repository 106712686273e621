namespace Actors.Tallying.Outbox;

/// <summary>Estimates when ticket emails and messages will have been sent.</summary>
/// <remarks>An estimate is null if nothing is waiting, or if sending is paused, so that no end can be given.</remarks>
public sealed class MailingForecast
{
    private readonly MailingPace? _pace;
    private readonly ImmutableArray<WaitingEmails> _waiting;

    /// <param name="waiting">The messages of a campaign must be in the order in which they are sent.</param>
    internal MailingForecast(MailingPace? pace, ImmutableArray<WaitingEmails> waiting)
    {
        _pace = pace;
        _waiting = waiting;
    }

    /// <param name="additional">The number of emails that are about to be requested.</param>
    public DateTimeOffset? EstimateTicketsEnd(string campaign, int additional = 0)
    {
        var mailing = TallyingMailings.OfTickets(campaign);
        return EstimateEnd(mailing, _waiting.Where(own => own.Mailing == mailing).Sum(own => own.Count) + additional);
    }

    public DateTimeOffset? EstimateMessageEnd(Guid message)
    {
        if (_waiting.FirstOrDefault(candidate => candidate.Message == message) is not { } own)
        {
            return null;
        }

        var earlier = _waiting.TakeWhile(other => other != own).Where(other => other.Mailing == own.Mailing);
        return EstimateEnd(own.Mailing, earlier.Sum(other => other.Count) + own.Count);
    }

    /// <summary>Mailings take turns, so each of the others sends at most as many emails in the meantime.</summary>
    private DateTimeOffset? EstimateEnd(string mailing, int emails)
    {
        var others = _waiting
            .Where(other => other.Mailing != mailing)
            .GroupBy(other => other.Mailing, StringComparer.Ordinal)
            .Sum(group => Math.Min(emails, group.Sum(other => other.Count)));
        return emails == 0 ? null : _pace?.EstimateEnd(emails + others);
    }
}

/// <summary>The unsent emails of a mailing, or of one of its messages.</summary>
internal sealed record WaitingEmails(string Mailing, int Count, Guid? Message = null);
