namespace Actors.Api.Tallying.Mail;

/// <summary>What a request queued.</summary>
/// <param name="Count">The number of tickets.</param>
/// <param name="Emails">The number of emails. Tickets for the same address share one.</param>
public sealed record MailCountResponse(int Count, int Emails)
{
    internal static MailCountResponse From(MailingSize size) => new(size.Tickets, size.Emails);
}
