namespace Actors.Tallying.Ticketing;

/// <summary>Decides which tickets share an email.</summary>
public static class Recipients
{
    /// <summary>An address with more tickets gets several emails, because mail servers limit their size.</summary>
    public const int MaxTicketsPerEmail = 500;

    private const int RowsPerWrite = 1_000;

    /// <summary>Returns what all spellings of an address have in common, or an empty string if it is invalid.</summary>
    public static string GetKey(string address) =>
        MailAddresses.IsValid(address.Trim()) ? MailAddresses.GetKey(address) : "";

    /// <exception cref="ArgumentException">The address is invalid.</exception>
    public static MailParty Parse(string address) => MailAddresses.Parse(address.Trim());

    /// <summary>Counts tickets and their emails, given the key of each ticket's address.</summary>
    internal static MailingSize Measure(IReadOnlyCollection<string> keys)
    {
        var addresses = keys.Where(key => key.Length > 0).CountBy(key => key, StringComparer.Ordinal);
        return new(keys.Count, addresses.Sum(tickets => (tickets.Value + MaxTicketsPerEmail - 1) / MaxTicketsPerEmail));
    }

    /// <summary>Splits rows into writes. It keeps an email's rows together, because sending starts at once.</summary>
    internal static IEnumerable<List<T>> Batch<T>(IEnumerable<T> rows, Func<T, string> getKey)
    {
        var emails = rows.GroupBy(getKey, StringComparer.Ordinal).SelectMany(group => group.Chunk(MaxTicketsPerEmail));
        List<T> batch = [];
        foreach (var email in emails)
        {
            if (batch.Count + email.Length > RowsPerWrite)
            {
                yield return batch;
                batch = [];
            }

            batch.AddRange(email);
        }

        if (batch.Count > 0)
        {
            yield return batch;
        }
    }
}
