namespace Actors.Printing;

/// <summary>The codes that confirm a printer's email address, with their rate limits.</summary>
internal sealed class MailCodeStore(Tables tables, TimeProvider time)
{
    public const int MaxAttempts = 5;
    public const int MaxPerRecipient = 5;
    public const int MaxPerMember = 10;
    public const int MaxPerCaller = 100;

    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(15);

    /// <summary>The period of the three limits on the number of codes.</summary>
    public static readonly TimeSpan Window = TimeSpan.FromDays(1);

    private const int LockId = 36;

    private const string Valid = """
        id = (SELECT max(id) FROM print_mail_code WHERE printer = @printer)
        AND attempts < @MaxAttempts AND created_at > @since
        """;

    /// <summary>Stores a code, which replaces the printer's earlier ones. False when a rate limit is reached.</summary>
    /// <param name="caller">The network address of the request.</param>
    public async Task<bool> AddAsync(
        PersonalPrinter printer,
        string address,
        string code,
        string caller,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var recipient = WithoutTag(address);
        var added = await tables.WriteAsync(
            $"""
            {tables.OneAtATime(LockId)}
            INSERT INTO print_mail_code (printer, member, address, recipient, caller, code, attempts, created_at)
            SELECT @Id, @Member, @address, @recipient, @caller, @code, 0, @now
            WHERE {Count("recipient = @recipient")} < {MaxPerRecipient}
              AND {Count("member = @Member")} < {MaxPerMember}
              AND {Count("caller = @caller")} < {MaxPerCaller}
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
                since = now - Window,
            },
            static _ => true,
            cancellationToken
        );
        return !added.IsEmpty;

        static string Count(string condition) =>
            $"(SELECT count(*) FROM print_mail_code WHERE {condition} AND created_at > @since)";
    }

    /// <summary>The address whose code the printer can still confirm, or null.</summary>
    public ValueTask<string?> FindPendingAsync(string printer, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT address FROM print_mail_code WHERE {Valid}",
            new
            {
                printer,
                MaxAttempts,
                since = time.GetUtcNow() - Lifetime,
            },
            row => row.GetString(0),
            cancellationToken
        );

    /// <summary>Counts an attempt. The correct code is used up and returns its address; others return null.</summary>
    public async Task<string?> RedeemAsync(string printer, string code, CancellationToken cancellationToken)
    {
        var addresses = await tables.WriteAsync(
            $"""
            UPDATE print_mail_code SET attempts = CASE WHEN code = @code THEN @MaxAttempts ELSE attempts + 1 END
            WHERE {Valid} RETURNING CASE WHEN code = @code THEN address END
            """,
            new
            {
                printer,
                code,
                MaxAttempts,
                since = time.GetUtcNow() - Lifetime,
            },
            row => row.TextOrNull(0),
            cancellationToken
        );
        return addresses.FirstOrDefault();
    }

    /// <summary>Most providers deliver ann+anything@example.org to ann@example.org.</summary>
    private static string WithoutTag(string address)
    {
        var at = address.LastIndexOf('@');
        return address[..at].Split('+')[0] + address[at..];
    }
}
