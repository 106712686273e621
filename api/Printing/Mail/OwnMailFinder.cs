using MailKit;
using MailKit.Search;

namespace Actors.Api.Printing;

/// <summary>Finds emails among those that arrived after Actors first connected to the print mailbox.</summary>
/// <remarks>
/// Actors may read, mark and delete no others. Another account, or an inbox that its server has renumbered, is a new
/// mailbox, because nothing proves which of its emails were sent to Actors.
/// </remarks>
internal sealed partial class OwnMailFinder(
    MailboxStartStore starts,
    MailboxOptions mailbox,
    TimeProvider time,
    ILogger<PrintMailbox> logger
)
{
    /// <summary>IMAP compares whole days, in the time zone of its server.</summary>
    private static readonly TimeSpan s_dateTolerance = TimeSpan.FromDays(1);

    /// <summary>A mailbox that first connects later than this after an upgrade may not be the earlier one.</summary>
    private static readonly TimeSpan s_maxUpgradeDuration = TimeSpan.FromDays(1);

    public async Task<List<UniqueId>> SearchAsync(
        IMailFolder inbox,
        SearchQuery query,
        CancellationToken cancellationToken
    )
    {
        var start = await GetStartAsync(inbox, cancellationToken);

        // An old email that is moved or imported into the inbox gets a new UID, but keeps its arrival date.
        var sinceStart = SearchQuery.DeliveredAfter((start.ConnectedAt - s_dateTolerance).UtcDateTime);
        var found = await inbox.SearchAsync(query.And(sinceStart), cancellationToken);
        return [.. found.Where(id => id.Id > start.LastForeignUid)];
    }

    private async Task<MailboxStart> GetStartAsync(IMailFolder inbox, CancellationToken cancellationToken)
    {
        var account = $"{mailbox.User ?? mailbox.Address} {mailbox.Host}".ToUpperInvariant();
        var stored = await starts.FindAsync(cancellationToken);
        if (stored is not null && stored.Account == account && stored.UidValidity == inbox.UidValidity)
        {
            return stored;
        }

        // Until its upgrade, Actors left no email unread. Those after the last read one arrived meanwhile.
        var now = time.GetUtcNow();
        var continuesAfterUpgrade = stored is { Account: null } && now - stored.ConnectedAt < s_maxUpgradeDuration;
        var foreign = await inbox.SearchAsync(
            continuesAfterUpgrade ? SearchQuery.Seen : SearchQuery.All,
            cancellationToken
        );
        var start = new MailboxStart(
            account,
            inbox.UidValidity,
            foreign.Select(id => id.Id).DefaultIfEmpty().Max(),
            now
        );
        await starts.SaveAsync(start, cancellationToken);
        LogStarted(foreign.Count);
        return start;
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "The print mailbox is new or was renumbered. The {Count} emails that it already has are left alone."
    )]
    private partial void LogStarted(int count);
}
