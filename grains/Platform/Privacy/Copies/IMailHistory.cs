namespace Actors.Privacy;

/// <summary>
/// A module's own rows about emails to addresses that belong to none of its records, such as one that was corrected.
/// Modules register it with their stores.
/// </summary>
public interface IMailHistory
{
    IAsyncEnumerable<RecordedMail> ReadAllAsync(CancellationToken cancellationToken);

    /// <summary>Deletes the rows of these addresses. Must be idempotent.</summary>
    /// <param name="addresses">At least one address, as <see cref="MailAddresses.GetKey"/> returns it.</param>
    Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken);
}
