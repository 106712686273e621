using static Actors.Permits.PermitChangeKinds;

namespace Actors.Permits;

/// <summary>Queues an email to a permit's holder together with its entry in the history, and keeps it true.</summary>
/// <remarks>The email's ID names that entry, so the later entries say whether it is outdated.</remarks>
public sealed class HolderMails(
    Tables tables,
    PermitRegister register,
    HistoryReader history,
    HolderMailComposer composer,
    MailQueue mails,
    TimeProvider time
) : IMailReviewer
{
    /// <summary>A request that comes sooner is a double click or a retry.</summary>
    private static readonly TimeSpan s_minSheetInterval = TimeSpan.FromMinutes(1);

    /// <summary>Queues the sheet of a permit that is not withdrawn.</summary>
    /// <param name="draw">Returns the sheet as a PDF.</param>
    /// <returns>False if the permit has just changed, so that nothing was queued.</returns>
    public async Task<bool> QueueSheetAsync(string key, Func<RegisteredPermit, Task<byte[]>> draw)
    {
        var version = await tables.FindAsync<long>(
            "SELECT version FROM permit_case WHERE key = @key",
            new { key },
            CancellationToken.None
        );
        var latest = (await ListEntriesAsync(key, CancellationToken.None)).LastOrDefault();
        if (latest is { Kind: SheetEmailed } && time.GetUtcNow() - latest.At < s_minSheetInterval)
        {
            return true;
        }

        if (
            await register.FindAsync(key, CancellationToken.None) is not { WithdrawnAt: null } permit
            || HolderMailComposer.FindAddress(permit.Record) is not { } address
        )
        {
            return false;
        }

        var entry = Follow(latest?.Id, SheetEmailed, time.GetUtcNow());
        var id = PermitMailIds.ForHolder(key, entry.Id);
        var isUnchanged = new SqlStatement(
            "SELECT 1 FROM permit_case WHERE key = @key AND version = @version",
            new { key, version }
        );
        return await QueueAsync(
            key,
            entry,
            composer.ComposeSheet(id, permit.Record, address, await draw(permit)),
            isUnchanged
        );
    }

    /// <summary>Tells the holder of a withdrawn permit, once for each withdrawal unless the email was not sent.</summary>
    /// <returns>False if the permit has just changed, so that nothing was queued.</returns>
    public async Task<bool> QueueWithdrawalAsync(string key)
    {
        var entries = await ListEntriesAsync(key, CancellationToken.None);
        var latest = entries.LastOrDefault(entry =>
            entry.Kind is Withdrawn or HolderChanged or WithdrawalEmailed or EmailFailed or EmailRecalled
        );
        if (latest is { Kind: WithdrawalEmailed })
        {
            return true;
        }

        var notice = Follow(latest?.Id, WithdrawalEmailed, time.GetUtcNow());
        var isWithdrawn = new SqlStatement("SELECT 1 FROM permit_case WHERE key = @key AND withdrawn", new { key });
        return await ComposeWithdrawalAsync(key, notice.Id, CancellationToken.None) is { } mail
            && await QueueAsync(key, notice, mail, isWithdrawn);
    }

    public bool CanReview(string mailId) => PermitMailIds.FindHolderMail(mailId) is not null;

    /// <remarks>Only an API process can draw a sheet, so an outdated one is recalled, and the history says so.</remarks>
    public async Task<OutgoingMail?> ReviewAsync(WaitingMail waiting, CancellationToken cancellationToken)
    {
        var (key, entryId) = PermitMailIds.FindHolderMail(waiting.Mail.Id)!.Value;
        var since = (await ListEntriesAsync(key, cancellationToken)).SkipWhile(entry => entry.Id != entryId).ToList();
        if (since.Count == 0)
        {
            return null;
        }

        var current = since[0].Kind switch
        {
            SheetEmailed when since.TrueForAll(KeepsSheet) => waiting.Mail,
            WithdrawalEmailed when !since.Exists(entry => entry.Kind is Reinstated or HolderChanged) =>
                await ComposeWithdrawalAsync(key, entryId, cancellationToken),
            _ => null,
        };
        if (current is null)
        {
            await tables.WriteAsync([RecordOutcome(key, entryId, EmailRecalled, time.GetUtcNow())], cancellationToken);
        }

        return current;
    }

    /// <summary>Returns the statement that records why an email was not delivered.</summary>
    /// <param name="condition">A query that must find a row for the entry to be added, or null.</param>
    internal static SqlStatement RecordOutcome(
        string key,
        Guid entryId,
        string kind,
        DateTimeOffset now,
        SqlStatement? condition = null
    ) =>
        HistoryStatements.Add(
            PermitHistory.GetRecord(key),
            Follow(entryId, kind, now) with
            {
                Actor = Actor.Product,
            },
            new(
                "SELECT 1 FROM permit_case WHERE key = @key AND EXISTS @condition",
                new { key, condition = condition ?? new SqlStatement("SELECT 1") }
            )
        );

    private static bool KeepsSheet(HistoryEntry entry) =>
        entry.Kind is SheetEmailed or EmailFailed or EmailRecalled or QrCodeIssued;

    /// <summary>Derives the ID from an earlier entry, so that two requests at once give one entry and one email.</summary>
    private static HistoryEntry Follow(Guid? earlier, string kind, DateTimeOffset now)
    {
        var entry = HistoryEntry.Create(kind, now);
        return earlier is null
            ? entry
            : entry with
            {
                Id = HashedUuid.Create(Encoding.UTF8.GetBytes($"{kind} {earlier}")),
            };
    }

    private ValueTask<ImmutableArray<HistoryEntry>> ListEntriesAsync(string key, CancellationToken cancellationToken) =>
        history.ListAsync(PermitHistory.GetRecord(key), cancellationToken);

    private async Task<OutgoingMail?> ComposeWithdrawalAsync(
        string key,
        Guid entryId,
        CancellationToken cancellationToken
    ) =>
        await register.FindAsync(key, cancellationToken) is { WithdrawnAt: { } withdrawnAt, Record: var permit }
        && HolderMailComposer.FindAddress(permit) is { } address
            ? composer.ComposeWithdrawal(PermitMailIds.ForHolder(key, entryId), permit, address, withdrawnAt)
            : null;

    private async Task<bool> QueueAsync(string key, HistoryEntry entry, OutgoingMail mail, SqlStatement onlyIf)
    {
        var rows = await tables.WriteAndSignalAsync<int>(
            [MailQueue.SignalName],
            [
                HistoryStatements.Add(PermitHistory.GetRecord(key), entry, onlyIf),
                MailStatements.Enqueue(mails.Prepare(mail).Single(), entry.At, onlyIf),
                onlyIf,
            ],
            CancellationToken.None
        );
        return !rows.IsEmpty;
    }
}
