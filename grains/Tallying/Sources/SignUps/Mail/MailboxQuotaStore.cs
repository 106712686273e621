namespace Actors.Tallying.Sources;

/// <summary>Limits the emails that strangers can have sent to one mailbox, across all campaigns and silos.</summary>
/// <remarks>
/// A stranger who uses up the quota must not lock its owner out. Each sign-up email after a mailbox's first therefore
/// has a key that resets the count. One email with a key is reserved each day for the address without a tag, because
/// tagged ones may never arrive.
/// </remarks>
public sealed class MailboxQuotaStore(Tables tables, TimeProvider time)
{
    internal const int MaxPerCampaign = 3;
    internal const int MaxInTotal = 6;

    /// <summary>Marks a mailbox's first sign-up email, which shows no key and so must not use up the reserve.</summary>
    private const string FirstEmail = "first";

    private DateTimeOffset WindowStart => time.GetUtcNow().AddDays(-1);

    /// <summary>Counts an email about a sign-up, once for each ID.</summary>
    /// <returns>The key for <see cref="ResetAsync(Guid, CancellationToken)"/>, or null if it must not be sent.</returns>
    internal Task<Guid?> TryCountAsync(
        string campaign,
        string address,
        string mailId,
        CancellationToken cancellationToken
    )
    {
        var isTagged = address.Contains('+', StringComparison.Ordinal);
        return TryAddAsync(
            campaign,
            GetKey(address),
            mailId,
            reserve: isTagged ? "" : Hash("untagged"),
            cancellationToken,
            reserveIfFirst: FirstEmail
        );
    }

    /// <summary>Returns the key for an email to show, or null for the first one and after a reset.</summary>
    internal ValueTask<Guid?> FindKeyAsync(string address, string mailId, CancellationToken cancellationToken) =>
        tables.FindAsync<Guid?>(
            """
            SELECT reset_key FROM tally_mailbox_quota
            WHERE mailbox = @mailbox AND mail = @mail AND reserve <> @FirstEmail
            """,
            new
            {
                mailbox = GetKey(address),
                mail = Hash(mailId),
                FirstEmail,
            },
            cancellationToken
        );

    /// <summary>Counts an email with lost tickets. Their holder can always get them once a day.</summary>
    internal async Task<bool> TryCountTicketsAsync(string campaign, string address, CancellationToken cancellationToken)
    {
        var reserve = Hash($"{campaign}:{Recipients.GetKey(address)}");
        return await TryAddAsync(campaign, GetKey(address), $"{Guid.NewGuid()}", reserve, cancellationToken)
            is not null;
    }

    /// <summary>Counts a form that a link confirms without a new email. Returns false if it needs one.</summary>
    /// <remarks>Nothing resets this count, because one leaked link could otherwise cause endless emails.</remarks>
    public async Task<bool> TryCountAdditionAsync(SignUp owner, Guid form, CancellationToken cancellationToken)
    {
        var mailbox = GetAdditionsKey(owner.Email);
        return await TryAddAsync(owner.Campaign, mailbox, $"{form}", reserve: "", cancellationToken) is not null;
    }

    /// <summary>Counts a change of a ticket's date, once for each version. Nothing resets this count.</summary>
    internal async Task<bool> TryCountDateChangeAsync(CertificateInfo ticket, CancellationToken cancellationToken)
    {
        var key = Hash($"dates {ticket.TicketId}");
        var version = string.Create(CultureInfo.InvariantCulture, $"{ticket.Id}:{ticket.Version}");
        return await TryAddAsync(ticket.Campaign, key, version, reserve: "", cancellationToken) is not null;
    }

    /// <summary>Resets the count of the mailbox that got a key. Returns false if the key is not in use.</summary>
    public async Task<bool> ResetAsync(Guid key, CancellationToken cancellationToken)
    {
        var mailbox = await tables.FindAsync<string>(
            "SELECT mailbox FROM tally_mailbox_quota WHERE reset_key = @key",
            new { key },
            cancellationToken
        );
        if (mailbox is not null)
        {
            await DeleteAsync(mailbox, cancellationToken);
        }

        return mailbox is not null;
    }

    /// <summary>Resets the count of a mailbox whose owner has confirmed a sign-up.</summary>
    internal Task ResetAsync(string address, CancellationToken cancellationToken) =>
        DeleteAsync(GetKey(address), cancellationToken);

    internal async Task EraseAsync(string address, CancellationToken cancellationToken)
    {
        await DeleteAsync(GetKey(address), cancellationToken);
        await DeleteAsync(GetAdditionsKey(address), cancellationToken);
    }

    internal Task<int> DeleteExpiredAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM tally_mailbox_quota WHERE reset_key IN (
                  SELECT reset_key FROM tally_mailbox_quota WHERE created_at <= @WindowStart LIMIT @limit)
                """,
                new { WindowStart, limit },
                cancellationToken
            )
        );

    private static string GetKey(string address) => Hash(SignUpRules.GetMailbox(address));

    private static string GetAdditionsKey(string address) => Hash($"additions {SignUpRules.GetMailbox(address)}");

    private static string Hash(string text) => TextHash.ToHex(text, bytes: 12);

    private async Task DeleteAsync(string mailbox, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM tally_mailbox_quota WHERE mailbox = @mailbox",
            new { mailbox },
            cancellationToken
        );

    /// <param name="reserve">Unless it is empty, the day's first email with this value may exceed the limits.</param>
    /// <param name="reserveIfFirst">What is stored in its place if the mailbox has had no recent email.</param>
    private async Task<Guid?> TryAddAsync(
        string campaign,
        string mailbox,
        string mailId,
        string reserve,
        CancellationToken cancellationToken,
        string? reserveIfFirst = null
    )
    {
        const string FromRecent = "FROM tally_mailbox_quota WHERE mailbox = @mailbox AND created_at > @WindowStart";
        var keys = await tables.WriteAsync<Guid>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.MailboxQuotas)}
            INSERT INTO tally_mailbox_quota (mailbox, mail, campaign, reserve, reset_key, created_at)
            SELECT @mailbox, @mail, @campaign,
              CASE WHEN EXISTS (SELECT 1 {FromRecent}) THEN @reserve ELSE @reserveIfFirst END, @key, @now
            WHERE EXISTS (SELECT 1 {FromRecent} AND mail = @mail)
              OR (@reserve <> '' AND NOT EXISTS (SELECT 1 {FromRecent} AND reserve = @reserve))
              OR ((SELECT count(*) {FromRecent}) < {MaxInTotal}
                AND (SELECT count(*) {FromRecent} AND campaign = @campaign) < {MaxPerCampaign})
            ON CONFLICT (mailbox, mail) DO UPDATE SET campaign = excluded.campaign RETURNING reset_key
            """,
            new
            {
                mailbox,
                mail = Hash(mailId),
                campaign,
                reserve,
                reserveIfFirst = reserveIfFirst ?? reserve,
                key = Guid.NewGuid(),
                now = time.GetUtcNow(),
                WindowStart,
            },
            cancellationToken
        );
        return keys.IsEmpty ? null : keys[0];
    }
}
