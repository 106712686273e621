namespace Actors.Tallying;

/// <summary>An email that was requested but is not in the mail queue yet. It has at least one ticket.</summary>
public sealed record RequestedMail(CodeMailTemplate Template, ImmutableArray<RequestedTicket> Tickets)
{
    /// <summary>Returns whether the recipient got any of the tickets with other times before.</summary>
    public bool ChangesTimes(EntryRules rules) =>
        Tickets.Any(ticket => ticket.SentTimes is not null && ticket.SentTimes != ticket.GetTimes(rules));
}

/// <summary>A ticket of a <see cref="RequestedMail"/>.</summary>
/// <param name="SentTimes">The fingerprint of the times that the recipient last got, or null.</param>
public sealed record RequestedTicket(Holder Holder, string? SentTimes)
{
    internal string GetTimes(EntryRules rules) =>
        TicketTimes.For(rules, Holder.Type, Holder.ValidityStart, Holder.ValidityEnd).Fingerprint;
}
