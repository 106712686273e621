namespace Actors.Tallying.Sources;

/// <summary>Reads sign-ups without activating a grain.</summary>
public sealed class SignUpStore(Tables tables, SignUpWriter writer)
{
    /// <summary>The SQL condition that the sign-up <c>s</c> has an unrevoked ticket.</summary>
    internal const string HasTicketSql = """
        EXISTS (SELECT 1 FROM tally_certificate c
          WHERE c.campaign = s.campaign AND c.booking = s.booking AND NOT c.revoked)
        """;

    /// <summary>The concatenation makes a query find its rows by ID, not by an index on the campaign.</summary>
    internal const string IsOfFormSql = "(s.id = @id OR s.form_id = @id) AND s.campaign || '' = @campaign";
    private const string HasSameAddressSql =
        "own.id = @signUp AND s.campaign = own.campaign AND s.mailbox = own.mailbox AND s.recipient = own.recipient";
    private const int MaxPerOwner = 200;

    private static readonly string s_hasPlaceInSessionSql = $"""
        s.id IN (SELECT id FROM tally_sign_up WHERE session_id = @session AND state < {(int)SignUpState.Booked}
          UNION ALL SELECT booked.id FROM tally_certificate c CROSS JOIN tally_sign_up booked
          WHERE c.session_id = @session AND NOT c.revoked
            AND booked.campaign = c.campaign AND booked.booking = c.booking)
        """;

    public ValueTask<SignUp?> FindAsync(string campaign, Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {SignUpRow.Columns} FROM tally_sign_up s WHERE s.campaign = @campaign AND s.id = @id",
            new { campaign, id },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );

    /// <summary>Returns the sign-up that a booking comes from, or null if it has another source.</summary>
    public ValueTask<SignUp?> FindByBookingAsync(string campaign, Guid booking, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {SignUpRow.Columns} FROM tally_sign_up s WHERE s.campaign = @campaign AND s.booking = @booking",
            new { campaign, booking },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );

    /// <summary>Returns the sign-up with an ID and, if that is a form's ID, the form's other sign-ups.</summary>
    public ValueTask<ImmutableArray<SignUp>> ListFormAsync(
        string campaign,
        Guid id,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {SignUpRow.Columns} FROM tally_sign_up s WHERE {IsOfFormSql} ORDER BY s.id <> @id, s.id",
            new { campaign, id },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );

    /// <summary>Returns a sign-up's form, and the other confirmed and upcoming sign-ups of its address.</summary>
    /// <remarks>An alias of the address is left out, because some mail servers give it to another person.</remarks>
    public ValueTask<ImmutableArray<SignUp>> ListForOwnerAsync(
        SignUp signUp,
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {SignUpRow.Columns} FROM tally_sign_up own CROSS JOIN tally_sign_up s
            WHERE own.id = @Id AND s.campaign = own.campaign AND s.mailbox = own.mailbox AND s.recipient = own.recipient
              AND s.former_session_id IS NULL AND (coalesce(s.form_id, s.id) = @FormId
                OR s.state BETWEEN {(int)SignUpState.Waiting} AND {(int)SignUpState.Issuing}
                OR (s.state = {(int)SignUpState.Booked} AND EXISTS (
                  SELECT 1 FROM tally_session t
                  WHERE t.id = {SignUpRow.SessionSql} AND t.is_called_off AND t.ends_at > @now))
                OR EXISTS (SELECT 1 FROM tally_certificate c WHERE c.campaign = s.campaign AND c.booking = s.booking
                  AND NOT c.revoked AND (c.session_id IS NULL OR c.validity_end > @now)))
            ORDER BY coalesce(s.form_id, s.id) <> @FormId, s.created_at, s.id LIMIT {MaxPerOwner}
            """,
            new
            {
                signUp.Id,
                signUp.FormId,
                now,
            },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );

    /// <summary>
    /// Returns a text that changes when a ticket that the sign-up's links lead to is replaced as lost.
    /// </summary>
    public async Task<string> GetLinkGenerationAsync(Guid signUp, CancellationToken cancellationToken) =>
        await ListLostTicketsAsync(signUp, cancellationToken) is { Length: > 0 } lost
            ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(lost)), 0, 6)
            : "";

    /// <summary>Notes an address's lost tickets in its sign-ups, so that erasing one revives no earlier link.</summary>
    internal async Task NoteLostTicketsAsync(Guid signUp, CancellationToken cancellationToken)
    {
        var ofAddress = new SqlStatement(
            $"SELECT s.id FROM tally_sign_up own CROSS JOIN tally_sign_up s WHERE {HasSameAddressSql}",
            new { signUp }
        );
        var lost = await ListLostTicketsAsync(signUp, cancellationToken);
        await writer.SaveLostTicketsAsync(ofAddress, lost, cancellationToken);
    }

    /// <summary>Returns a waiting sign-up's position in its session's waiting list, from 1.</summary>
    public ValueTask<int> GetPositionAsync(SignUp signUp, CancellationToken cancellationToken)
    {
        var isInList = signUp.SessionId is null ? "campaign = @Campaign" : "session_id = @session";
        return tables.FindAsync<int>(
            $"""
            SELECT count(*) FROM tally_sign_up WHERE {isInList} AND state = {(int)SignUpState.Waiting}
              AND queue_number <= (SELECT queue_number FROM tally_sign_up WHERE id = @Id)
            """,
            new
            {
                signUp.Campaign,
                signUp.Id,
                session = signUp.SessionId ?? Guid.Empty,
            },
            cancellationToken
        );
    }

    /// <summary>Returns the answers of a campaign's sign-ups, by booking.</summary>
    internal async Task<Dictionary<Guid, ImmutableArray<TextPair>>> ListAnswersAsync(
        string campaign,
        IEnumerable<Guid> bookings,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<AnswersRow>(
            $"""
            SELECT booking, answers FROM tally_sign_up WHERE campaign = @campaign AND answers <> '[]'
              AND booking IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            """,
            new { campaign, ids = ColumnTypes.ToJson(bookings.Distinct().Select(wanted => new { wanted })) },
            cancellationToken
        );
        return rows.ToDictionary(
            row => row.Booking,
            row => ColumnTypes.FromJson<ImmutableArray<TextPair>>(row.Answers)
        );
    }

    /// <summary>Returns sign-ups in waiting list order, except those whose tickets are all revoked.</summary>
    /// <param name="states">The states to return, or none for all.</param>
    public Task<ListPage<SignUp>> ListAsync(
        string campaign,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ListAsync(campaign, session: null, states, query, cancellationToken);

    /// <summary>Returns the sign-ups of one session in the same way, or those of all sessions for null.</summary>
    /// <remarks>A booked sign-up is found under each session for which it has a ticket.</remarks>
    public Task<ListPage<SignUp>> ListAsync(
        string campaign,
        Guid? session,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var wanted = states is [] ? Enum.GetValues<SignUpState>() : states;
        var isInSession = wanted.Contains(SignUpState.Booked) ? s_hasPlaceInSessionSql : "s.session_id = @session";
        var list = new ListSql(SignUpRow.Columns, "tally_sign_up s", "s.queue_number, s.created_at, s.id")
        {
            Where = $"""
                s.campaign = @campaign AND s.former_session_id IS NULL
                AND s.state IN ({string.Join(", ", wanted.Select(state => (int)state))})
                AND (s.state <> {(int)SignUpState.Booked} OR {HasTicketSql})
                {(session is null ? "" : $"AND {isInSession}")}
                """,
            NameSearchSql = "s.name_key",
            TextSearchSql = "s.email",
            Sorts = { ["name"] = "s.name_key", ["createdAt"] = "s.created_at" },
        };
        return tables.PageAsync(
            list,
            query,
            new { campaign, session },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );
    }

    /// <summary>Reads the replacements too, so that a link ends at once, even if the note is never written.</summary>
    private async Task<string> ListLostTicketsAsync(Guid signUp, CancellationToken cancellationToken)
    {
        var replaced = await tables.ListAsync<Guid>(
            $"""
            SELECT c.certificate FROM tally_sign_up own CROSS JOIN tally_sign_up s CROSS JOIN tally_certificate c
            WHERE {HasSameAddressSql} AND c.campaign = s.campaign AND c.booking = s.booking
              AND lower({CertificateRow.RecipientSql}) = lower(s.email)
              AND {TicketSql.IsReplacedForHolder("c")}
            """,
            new { signUp },
            cancellationToken
        );
        var noted = await tables.ListAsync<string>(
            $"SELECT DISTINCT s.lost_tickets FROM tally_sign_up own CROSS JOIN tally_sign_up s WHERE {HasSameAddressSql}",
            new { signUp },
            cancellationToken
        );
        var all = noted
            .SelectMany(text => text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Union(replaced.Select(id => $"{id:N}"));
        return string.Join(' ', all.Order(StringComparer.Ordinal));
    }

    private sealed record AnswersRow(Guid Booking, string Answers);
}
