namespace Actors.Privacy;

/// <summary>Finds, exports and erases the emails to one address, which is the record's ID.</summary>
/// <remarks>
/// An email outlives the record that caused it, for example when a person leaves a waiting list. No other handler can
/// find it then.
/// </remarks>
internal sealed class MailDataHandler(MailErasureStore queue, IEnumerable<IMailHistory> histories)
    : IPersonalDataHandler
{
    public string Kind => "email";

    public LocalizableText Title { get; } = Translatable("Emails to this address");

    public bool HasPersonalIds => true;

    public async Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        var match = new PersonMatch(query.Text);
        var address = MailAddresses.GetKey(query.Text);

        // If the text has both a name and an address, the address alone finds an email.
        return await ReadAsync(new PersonMatch(address).CreateFilter(), cancellationToken)
            .Where(mail => mail.Address == address || match.IsMatch([mail.Address, mail.Name ?? ""]))
            .DistinctBy(mail => mail.Address)
            .Take(IPersonalDataHandler.MaxResults + 1)
            .Select(mail => new PersonalRecord(
                mail.Address,
                mail.Address,
                mail.Name is { } name ? [name] : [],
                [mail.Address]
            ))
            .ToListAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken)
    {
        var mails = await ListAsync(id, cancellationToken);
        IReadOnlyList<PersonalDataField>[] items =
        [
            .. mails.OrderByDescending(mail => mail.At).Take(PersonalDataSection.MaxItems).Select(Describe),
        ];
        return items is []
            ? null
            : [new("emails", Translatable("Emails"), items, IsTruncated: items.Length < mails.Count)];
    }

    public async Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken)
    {
        var mails = await ListAsync(id, cancellationToken);
        return new() { MailIds = [.. mails.Select(mail => mail.QueuedId).OfType<string>()], MailRecipients = [id] };
    }

    /// <remarks>The record consists only of copies, which <see cref="MailCopyEraser"/> erases by its traces.</remarks>
    public Task<bool> EraseAsync(string id, CancellationToken cancellationToken) => Task.FromResult(true);

    public IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) =>
        ReadAsync(TextFilter.None, cancellationToken).Select(mail => mail.Address);

    private static PersonalDataField[] Describe(RecordedMail mail) =>
        [
            new("address", Translatable("Email"), mail.Address),
            new("name", Translatable("Name"), mail.Name),
            new(
                "subject",
                Translatable("Subject"),
                mail.Subject,
                ValueLabel: mail.QueuedId is null ? Translatable("Not kept after sending") : null
            ),
            new("at", Translatable("Date"), mail.At),
            new("isQueued", Translatable("Waiting to be sent"), mail.QueuedId is not null),
            new("error", Translatable("Problem"), mail.Error),
        ];

    private ValueTask<List<RecordedMail>> ListAsync(string address, CancellationToken cancellationToken) =>
        ReadAsync(MailAddresses.CreateFilter([address]), cancellationToken)
            .Where(mail => mail.Address == address)
            .ToListAsync(cancellationToken);

    private IAsyncEnumerable<RecordedMail> ReadAsync(TextFilter filter, CancellationToken cancellationToken) =>
        histories.Aggregate(queue.ReadRecipientsAsync(filter, cancellationToken), (all, history) =>
            all.Concat(history.ReadAsync(filter, cancellationToken))
        );
}
