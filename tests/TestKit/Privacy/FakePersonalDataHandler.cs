using Actors.Localization;
using Actors.Privacy;

namespace Actors.TestKit;

/// <summary>Holds records in memory. A record's ID is also its name, and the ID of its only email.</summary>
public sealed class FakePersonalDataHandler(string kind, params string[] ids) : IPersonalDataHandler
{
    public string Kind => kind;

    public LocalizableText Title { get; init; } = LocalizableTexts.Verbatim(kind);

    public bool HasPersonalIds { get; init; }

    /// <summary>The records that have not been erased.</summary>
    public HashSet<string> Ids { get; } = [.. ids];

    /// <summary>The IDs and search terms for which the handler throws.</summary>
    public HashSet<string> Failing { get; } = [];

    /// <summary>The IDs whose erasure always needs another turn.</summary>
    public HashSet<string> Unfinished { get; } = [];

    /// <summary>The export of every record.</summary>
    public IReadOnlyList<PersonalDataSection> Sections { get; init; } = [];

    public Task<IReadOnlyList<PersonalRecord>> FindAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        ThrowIfFailing(query.Text);
        var matches = Ids.Where(id => id.Contains(query.Text, StringComparison.Ordinal));
        return Task.FromResult<IReadOnlyList<PersonalRecord>>([
            .. matches.Select(id => new PersonalRecord(id, id, [], [])),
        ]);
    }

    public Task<IReadOnlyList<PersonalDataSection>?> ExportAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(Ids.Contains(id) ? Sections : null);

    public Task<RecordTraces> FindTracesAsync(string id, CancellationToken cancellationToken) =>
        Task.FromResult(Ids.Contains(id) ? new RecordTraces { MailIds = [id] } : RecordTraces.None);

    public Task<bool> EraseAsync(string id, CancellationToken cancellationToken)
    {
        ThrowIfFailing(id);
        if (Unfinished.Contains(id))
        {
            return Task.FromResult(false);
        }

        Ids.Remove(id);
        return Task.FromResult(true);
    }

    public IAsyncEnumerable<string> ListIdsAsync(CancellationToken cancellationToken) =>
        Ids.ToList().ToAsyncEnumerable();

    private void ThrowIfFailing(string text)
    {
        if (Failing.Contains(text))
        {
            throw new InvalidDataException($"The record {text} is damaged.");
        }
    }
}
