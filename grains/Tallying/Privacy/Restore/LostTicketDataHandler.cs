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
        return
        [
            .. tickets
                .Where(ticket => match.IsMatch([ticket.Name, ticket.Email]))
                .Take(IPersonalDataHandler.MaxResults + 1)
                .Select(ToRecord),
        ];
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
            new("email", Translatable("Email"), ticket.Email),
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

    private static PersonalRecord ToRecord(LostTicket ticket)
    {
        string[] addresses = ticket.Email.Length == 0 ? [] : [ticket.Email];
        return new(ticket.Id.ToString(), ticket.Name, [ticket.CampaignName, .. addresses], addresses);
    }
}
