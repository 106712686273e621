namespace Actors.Printing;

/// <summary>
/// Stores the codes that are mailed to confirm a personal printer's email address, and limits how many are sent.
/// </summary>
public sealed class MailCodeStore(Tables tables, TimeProvider time)
{
    /// <summary>The number of wrong guesses that invalidates a confirmation code.</summary>
    public const int MaxAttempts = 5;
    public const int MaxCodesPerRecipient = 5;
    public const int MaxCodesPerMember = 10;
    public const int MaxCodesPerIpAddress = 100;

    public static readonly TimeSpan CodeLifetime = TimeSpan.FromMinutes(15);

    /// <summary>The sliding window of the rate limits per recipient, per member and per IP address.</summary>
    public static readonly TimeSpan RateLimitWindow = TimeSpan.FromDays(1);

    private const string ValidCodeSql = """
        id = (SELECT max(id) FROM print_mail_code WHERE printer = @printer)
        AND attempts < @MaxAttempts AND created_at > @since
        """;

    /// <summary>
    /// Stores a confirmation code, which invalidates the printer's earlier codes. Returns false if a rate limit is
    /// reached.
    /// </summary>
    /// <param name="caller">The IP address of the request.</param>
    public async Task<bool> AddAsync(
        PersonalPrinter printer,
        string address,
        string code,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var recipient = RemovePlusTag(address);
        var added = await tables.WriteAsync<int>(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PrintMailCodes)}
            INSERT INTO print_mail_code (printer, member, address, recipient, caller, code, attempts, created_at)
            SELECT @Id, @Member, @address, @recipient, @caller, @code, 0, @now
            WHERE {CountSql("recipient = @recipient")} < {MaxCodesPerRecipient}
              AND {CountSql("member = @Member")} < {MaxCodesPerMember}
              AND {CountSql("caller = @caller")} < {MaxCodesPerIpAddress}
            RETURNING 1
            """,
            new
            {
                printer.Id,
                printer.Member,
                address,
                recipient,
                caller,
                code,
                now,
                since = now - RateLimitWindow,
            },
            cancellationToken
        );
        return !added.IsEmpty;

        static string CountSql(string condition) =>
            $"(SELECT count(*) FROM print_mail_code WHERE {condition} AND created_at > @since)";
    }

    /// <summary>Returns the email address that is awaiting confirmation for a printer, or null.</summary>
    public ValueTask<string?> FindPendingAddressAsync(string printer, CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            $"SELECT address FROM print_mail_code WHERE {ValidCodeSql}",
            new
            {
                printer,
                MaxAttempts,
                since = time.GetUtcNow() - CodeLifetime,
            },
            cancellationToken
        );

    /// <summary>Checks a confirmation code and counts the attempt. A correct code can be used only once.</summary>
    /// <returns>The email address that the code confirms, or null if the code is wrong or no longer valid.</returns>
    public async Task<string?> RedeemAsync(string printer, string code, CancellationToken cancellationToken)
    {
        var addresses = await tables.WriteAsync<string?>(
            $"""
            UPDATE print_mail_code SET attempts = CASE WHEN code = @code THEN @MaxAttempts ELSE attempts + 1 END
            WHERE {ValidCodeSql} RETURNING CASE WHEN code = @code THEN address END
            """,
            new
            {
                printer,
                code,
                MaxAttempts,
                since = time.GetUtcNow() - CodeLifetime,
            },
            cancellationToken
        );
        return addresses.FirstOrDefault();
    }

    internal Task DeleteOldAsync(DateTimeOffset before, CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_mail_code
                WHERE id IN (SELECT id FROM print_mail_code WHERE created_at < @before LIMIT @limit)
                """,
                new { before, limit },
                cancellationToken
            )
        );

    /// <summary>
    /// Turns ann+tag@example.org into ann@example.org. Both usually reach the same mailbox, so they share a rate limit.
    /// </summary>
    private static string RemovePlusTag(string address)
    {
        var at = address.LastIndexOf('@');
        return address[..at].Split('+')[0] + address[at..];
    }
}
