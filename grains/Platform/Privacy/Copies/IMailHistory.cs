namespace Actors.Privacy;

/// <summary>
/// A module's own rows about emails to addresses that belong to none of its records, such as one that was corrected.
/// Modules register it with their stores.
/// </summary>
public interface IMailHistory
{
    /// <summary>Reads at least the emails whose address passes a filter. A small table can ignore the filter.</summary>
    IAsyncEnumerable<RecordedMail> ReadAsync(TextFilter filter, CancellationToken cancellationToken);

    /// <summary>Deletes the rows of these addresses. Must be idempotent.</summary>
    /// <param name="addresses">At least one address, as <see cref="MailAddresses.GetKey"/> returns it.</param>
    Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken);
}
