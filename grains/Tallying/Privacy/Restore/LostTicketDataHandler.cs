using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds, exports and erases an entry in the list of lost tickets.</summary>
internal sealed class LostTicketDataHandler(LostTicketStore store) : IPersonalDataHandler
{
    public string Kind => "lost-ticket";

    public LocalizableText Title { get; } = Translatable("Ticket lost in a restore");

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var tickets = await store.ListStoredAsync(cancellationToken);
        var matches = tickets.Where(ticket => match.IsMatch([ticket.Name, ticket.Email]));
        List<PersonalRecord> found = [];
        foreach (var ticket in matches.Take(IPersonalDataHandler.MaxResults + 1))
        {
            string[] addresses = await FindOwnAddressAsync(ticket, cancellationToken) is { } own ? [own] : [];
            found.Add(
                new(ticket.Id.ToString(), ticket.Name, [ticket.CampaignName, .. addresses], addresses)
                {
                    Mention = match.FindMention([ticket.Name, .. addresses], [ticket.Email]),
                }
            );
        }

        return found;
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        if (!Guid.TryParse(id, out var uuid) || await store.FindAsync(uuid, cancellationToken) is not { } ticket)
        {
            return null;
        }

        PersonalDataField[] fields =
        [
            new("campaign", Translatable("Event"), ticket.CampaignName),
            new("certificate", Translatable("Ticket"), ticket.Id.ToString()),
            new("name", Translatable("Name"), ticket.Name),
            new("email", Translatable("Email"), await FindOwnAddressAsync(ticket, cancellationToken)),
            new("type", Translatable("Ticket type"), ticket.TicketType),
            new("time", Translatable("When"), ticket.ListedAt),
        ];
        return [new PersonalDataSection("lostTicket", Title, [fields])];
    }

    /// <summary>The ticket's emails and webhook events were lost with it.</summary>
    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(RecordTraces.None);

    public async Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        if (Guid.TryParse(id, out var uuid))
        {
            await store.EraseAsync([uuid], cancellationToken);
        }

        return true;
    }

    private async Task<string?> FindOwnAddressAsync(LostTicket ticket, CancellationToken cancellationToken) =>
        ticket.Email.Length == 0 || await store.HasBuyersEmailAsync(ticket.Id, cancellationToken) ? null : ticket.Email;
}
