namespace Actors.Tallying.Sources;

/// <summary>Reads sign-ups without activating a grain.</summary>
public sealed class SignUpStore(Tables tables)
{
    /// <summary>The SQL condition that the sign-up <c>s</c> has an unrevoked ticket.</summary>
    internal const string HasTicketSql = """
        EXISTS (SELECT 1 FROM tally_certificate c
          WHERE c.campaign = s.campaign AND c.booking = s.booking AND NOT c.revoked)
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

    /// <summary>Returns a waiting sign-up's position in the waiting list, from 1.</summary>
    public ValueTask<int> GetPositionAsync(string campaign, Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            $"""
            SELECT count(*) FROM tally_sign_up WHERE campaign = @campaign AND state = {(int)SignUpState.Waiting}
              AND queue_number <= (SELECT queue_number FROM tally_sign_up WHERE id = @id)
            """,
            new { campaign, id },
            cancellationToken
        );

    /// <summary>Returns sign-ups in waiting list order, except those whose tickets are all revoked.</summary>
    /// <param name="states">The states to return, or none for all.</param>
    public Task<ListPage<SignUp>> ListAsync(
        string campaign,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    ) => ListAsync(campaign, session: null, states, query, cancellationToken);

    /// <summary>Returns the sign-ups of one session in the same way, or those of all sessions for null.</summary>
    public Task<ListPage<SignUp>> ListAsync(
        string campaign,
        Guid? session,
        SignUpState[] states,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var wanted = states is [] ? Enum.GetValues<SignUpState>() : states;
        var list = new ListSql(SignUpRow.Columns, "tally_sign_up s", "s.queue_number, s.created_at, s.id")
        {
            Where = $"""
                s.campaign = @campaign AND s.state IN ({string.Join(", ", wanted.Select(state => (int)state))})
                AND (s.state <> {(int)SignUpState.Booked} OR {HasTicketSql})
                {(session is null ? "" : "AND s.session_id = @session")}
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
}
