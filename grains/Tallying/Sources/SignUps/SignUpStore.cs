namespace Actors.Tallying.Sources;

/// <summary>Reads sign-ups and their settings without activating a grain, and records who cancelled.</summary>
public sealed class SignUpStore(Tables tables)
{
    /// <summary>The SQL condition that the sign-up <c>s</c> has an unrevoked ticket.</summary>
    internal const string HasTicketSql = """
        EXISTS (SELECT 1 FROM tally_certificate c
          WHERE c.campaign = s.campaign AND c.booking = s.booking AND NOT c.revoked)
        """;

    /// <summary>The SQL condition that the event of the page <c>p</c> is neither archived nor erased.</summary>
    internal static readonly string IsActiveSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle f
          WHERE f.campaign = p.campaign AND (f.is_archived OR f.stage > {(int)CampaignStage.Open}))
        """;

    private const int MaxListedEvents = 500;
    private static readonly string s_selectEventSql = $"""
        SELECT l.slug, l.name, p.settings, p.site, p.event_start, {IsActiveSql} AS is_active, d.details
        FROM tally_sign_up_page p JOIN tally_campaign_list l ON l.slug = p.campaign
          LEFT JOIN tally_campaign_details d ON d.campaign = p.campaign
        """;

    /// <summary>Returns an event with its settings, or null if it has none. It reads only by primary keys.</summary>
    public ValueTask<SignUpEvent?> FindEventAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"{s_selectEventSql} WHERE p.campaign = @campaign",
            new { campaign },
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );

    /// <summary>Returns the newest public events that chose to be listed, including past ones.</summary>
    public ValueTask<ImmutableArray<SignUpEvent>> ListListedEventsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"""
            {s_selectEventSql}
            WHERE p.is_listed AND {IsActiveSql} ORDER BY l.created_at DESC LIMIT {MaxListedEvents}
            """,
            parameters: null,
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );

    /// <summary>Returns the events whose page is published, including past ones.</summary>
    public async Task<IReadOnlyList<SignUpEvent>> ListPublicAsync(CancellationToken cancellationToken)
    {
        var pages = await tables.ListAsync(
            s_selectEventSql,
            parameters: null,
            (EventRow row) => row.ToEvent(),
            cancellationToken
        );
        return pages.RemoveAll(page => !page.IsPublic);
    }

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

    /// <summary>Returns whether a sign-up created a ticket, even if it has been transferred since.</summary>
    /// <param name="certificate">The ticket's current certificate.</param>
    public ValueTask<bool> IsFromSignUpAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            """
            SELECT 1 FROM tally_certificate c CROSS JOIN tally_sign_up s
            WHERE c.certificate IN (
              SELECT @certificate
              UNION SELECT r.certificate FROM tally_replacement r WHERE r.replacement = @certificate)
              AND s.campaign = c.campaign AND s.booking = c.booking LIMIT 1
            """,
            new { certificate },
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
    )
    {
        var wanted = states is [] ? Enum.GetValues<SignUpState>() : states;
        var list = new ListSql(SignUpRow.Columns, "tally_sign_up s", "s.queue_number, s.created_at, s.id")
        {
            Where = $"""
                s.campaign = @campaign AND s.state IN ({string.Join(", ", wanted.Select(state => (int)state))})
                AND (s.state <> {(int)SignUpState.Booked} OR {HasTicketSql})
                """,
            NameSearchSql = "s.name_key",
            TextSearchSql = "s.email",
            Sorts = { ["name"] = "s.name_key", ["createdAt"] = "s.created_at" },
        };
        return tables.PageAsync(list, query, new { campaign }, (SignUpRow row) => row.ToSignUp(), cancellationToken);
    }

    public async Task<bool> IsSelfCancelledAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            "SELECT count(*) FROM tally_certificate WHERE certificate = @certificate AND is_self_cancelled",
            new { certificate },
            cancellationToken
        ) > 0;

    /// <summary>Records that it was the attendee, and not staff, who had a ticket revoked.</summary>
    internal async Task MarkSelfCancelledAsync(Guid certificate, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_certificate SET is_self_cancelled = TRUE WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    private sealed record EventRow(
        string Slug,
        string Name,
        string Settings,
        string Site,
        DateTimeOffset? EventStart,
        bool IsActive,
        string? Details
    )
    {
        public SignUpEvent ToEvent() =>
            new(
                Slug,
                Name,
                ColumnTypes.FromJson<SignUpSettings>(Settings),
                Site,
                IsActive,
                CampaignOverviewStore.ReadDetails(Details)
            )
            {
                EventStart = EventStart,
            };
    }
}
