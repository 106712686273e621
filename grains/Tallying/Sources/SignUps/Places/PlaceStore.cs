namespace Actors.Tallying.Sources;

/// <summary>Reads and writes the places for <see cref="SignUpGrain"/>.</summary>
internal sealed class PlaceStore(Tables tables)
{
    public const int AddressesPerRead = 2_000;

    private const string ChangedColumns =
        "id uuid, state smallint, caller text, due_at bigint, queue_number bigint, is_mail_due boolean";
    private const string AddedColumns =
        "id uuid, name text, name_key text, email text, recipient text, mailbox text, ticket_type text, "
        + "places integer, answers text, language text, booking uuid, created_at bigint";
    private static readonly string s_isOpenSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle f
        WHERE f.campaign = @campaign AND f.stage > {(int)CampaignStage.Open})
        """;
    private const string SelectOwnVersionSql =
        "SELECT 1 FROM tally_sign_up_page p WHERE p.campaign = @campaign AND p.version = @next";

    /// <summary>
    /// The condition that an offline reader reported an entry only after the ticket <c>c</c> was revoked. Its place
    /// was given back in the belief that it was unused.
    /// </summary>
    private static readonly string s_wasUsedUnnoticedSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_replacement r WHERE r.certificate = c.certificate)
        AND EXISTS (SELECT 1 FROM tally_event e
          WHERE e.certificate = c.certificate AND e.passage = {PassageSql.Entry} AND {PassageSql.IsNotUndone("e")}
            AND NOT EXISTS (SELECT 1 FROM tally_event later
              WHERE later.certificate = e.certificate AND later.id > e.id AND later.type = {(int)
            TallyEventType.Revoked}))
        """;

    /// <summary>Reads the version first. If another writer changes the rest meanwhile, the next write fails.</summary>
    /// <param name="known">An earlier count, which is reused if nothing has happened that could change it.</param>
    public async Task<PlaceSnapshot> ReadAsync(
        string campaign,
        TicketCensus? known,
        CancellationToken cancellationToken
    )
    {
        var page = await tables.FindAsync<PageRow>(
            $"""
            SELECT p.version, p.settings, p.site, p.event_start, {SignUpPageStore.IsActiveSql} AS is_active,
              {EpochStore.HasUnconfirmedLossSql} AS is_paused,
              (SELECT coalesce(max(c.change), 0) FROM tally_certificate c WHERE c.campaign = @campaign) AS change,
              (SELECT coalesce(max(e.id), 0) FROM tally_event e WHERE e.campaign = @campaign) AS last_event
            FROM tally_sign_up_page p WHERE p.campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        );
        var claims = await tables.ListAsync<PlaceClaim>(
            $"""
            SELECT id, state, ticket_type, places, mailbox, caller, created_at, due_at, queue_number, is_mail_due,
              session_id
            FROM tally_sign_up WHERE campaign = @campaign AND (state < {(int)SignUpState.Booked} OR caller <> '')
            """,
            new { campaign },
            cancellationToken
        );
        var change = claims.Any(claim => claim.State == SignUpState.Issuing) ? null : page?.Change;
        var lastEvent = page?.LastEvent ?? 0;
        if (
            change is null
            || known is null
            || known.Change != change
            || (
                known.LastEvent < lastEvent
                && await HasScansOfRevokedAsync(campaign, known.LastEvent, cancellationToken)
            )
        )
        {
            known = new(await CountTicketsAsync(campaign, cancellationToken), change);
        }

        return new(page?.Version, page?.ToSetup() ?? new(new SignUpSettings()), page?.IsActive ?? true)
        {
            IsPaused = page?.IsPaused ?? false,
            Claims = claims,
            BookedMailboxes = await ListBookedMailboxesAsync(campaign, cancellationToken),
            Tickets = known with { LastEvent = lastEvent },
        };
    }

    /// <summary>Stores all changes, or none if the version is outdated or the campaign is closed.</summary>
    public async Task<bool> TryWriteAsync(
        string campaign,
        Guid? version,
        PlaceLedger ledger,
        CancellationToken cancellationToken
    )
    {
        var writePage = version is null
            ? $"""
                INSERT INTO tally_sign_up_page (campaign, version, settings, is_listed, site, event_start)
                SELECT @campaign, @next, @settings, @isListed, @site, @eventStart WHERE {s_isOpenSql}
                ON CONFLICT DO NOTHING
                """
            : $"""
                UPDATE tally_sign_up_page
                SET version = @next, settings = @settings, is_listed = @isListed, site = @site,
                  event_start = @eventStart
                WHERE campaign = @campaign AND version = @version AND {s_isOpenSql}
                """;
        var changes = ledger.Changes;
        var settings = ledger.Setup.Settings;

        // Changes are never upserts, which would bring back a row that was erased after it was read.
        // The concatenation makes the update find its rows by ID, not by an index on the campaign.
        var written = await tables.WriteAsync<int>(
            $"""
            {writePage};
            INSERT INTO tally_sign_up (campaign, state, caller, {Tables.GetColumnNames(AddedColumns)})
            SELECT @campaign, 0, '', {Tables.GetColumnNames(AddedColumns)}
            FROM {tables.JsonRowsSql("@added", AddedColumns)} WHERE EXISTS ({SelectOwnVersionSql})
            ON CONFLICT DO NOTHING;
            UPDATE tally_sign_up AS s SET state = item.state, caller = item.caller, due_at = item.due_at,
              queue_number = item.queue_number, is_mail_due = item.is_mail_due
            FROM {tables.JsonRowsSql("@saved", ChangedColumns)}
            WHERE s.id = item.id AND s.campaign || '' = @campaign AND EXISTS ({SelectOwnVersionSql})
              AND (s.state <> {(int)SignUpState.Booked} OR s.state = item.state);
            DELETE FROM tally_sign_up WHERE id IN (SELECT item.id FROM {tables.JsonRowsSql("@deleted", "id uuid")})
              AND EXISTS ({SelectOwnVersionSql});
            {SelectOwnVersionSql}
            """,
            new
            {
                campaign,
                version = version ?? Guid.Empty,
                next = Guid.NewGuid(),
                settings = ColumnTypes.ToJson(settings),
                isListed = settings.IsPublished && settings.IsListed,
                site = ledger.Setup.Site,
                eventStart = ColumnTypes.ToTicks(ledger.Setup.EventStart),
                added = ColumnTypes.ToJson(
                    changes.Added.Select(pair => ToAddedRow(changes.Saved[pair.Key], pair.Value))
                ),
                saved = ColumnTypes.ToJson(changes.Saved.Values.Select(ToChangedRow)),
                deleted = ColumnTypes.ToJson(changes.Deleted.Select(id => new { id })),
            },
            cancellationToken
        );
        return !written.IsEmpty;
    }

    /// <summary>Returns the confirmed sign-up that has the same address as this one, or else this one.</summary>
    public ValueTask<SignUp?> FindForAddressAsync(string campaign, Guid id, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"""
            SELECT {SignUpRow.Columns} FROM tally_sign_up s
            WHERE s.campaign = @campaign AND s.mailbox = (SELECT mailbox FROM tally_sign_up WHERE id = @id)
              AND s.recipient = (SELECT recipient FROM tally_sign_up WHERE id = @id)
              AND (s.id = @id OR s.state >= {(int)SignUpState.Waiting})
              AND (s.state <> {(int)SignUpState.Booked} OR {SignUpStore.HasTicketSql})
            ORDER BY s.state DESC LIMIT 1
            """,
            new { campaign, id },
            (SignUpRow row) => row.ToSignUp(),
            cancellationToken
        );

    /// <summary>Returns the addresses of the next tickets that were created or changed.</summary>
    public ValueTask<ImmutableArray<(long Change, string Address)>> ListAddressesAsync(
        string campaign,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT change, {CertificateRow.RecipientSql} AS address FROM tally_certificate c
            WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {AddressesPerRead}
            """,
            new { campaign, after },
            (AddressRow row) => (row.Change, Address: row.Address ?? ""),
            cancellationToken
        );

    private async Task<bool> HasScansOfRevokedAsync(string campaign, long after, CancellationToken cancellationToken) =>
        await tables.FindAsync<int>(
            """
            SELECT count(*) FROM tally_event e WHERE e.campaign = @campaign AND e.id > @after
              AND (SELECT c.revoked FROM tally_certificate c WHERE c.certificate = e.certificate)
            """,
            new { campaign, after },
            cancellationToken
        ) > 0;

    private ValueTask<ImmutableArray<string>> ListBookedMailboxesAsync(
        string campaign,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            $"""
            SELECT u.mailbox FROM tally_sign_up u
            WHERE u.campaign = @campaign AND u.state < {(int)SignUpState.Waiting} AND 0 < (
              SELECT count(*) FROM tally_sign_up s WHERE s.campaign = u.campaign AND s.mailbox = u.mailbox
                AND s.state = {(int)SignUpState.Booked} AND {SignUpStore.HasTicketSql})
            """,
            new { campaign },
            cancellationToken
        );

    /// <remarks>A ticket that is being replaced keeps its place between its revocation and the new ticket.</remarks>
    private async Task<PlaceTally> CountTicketsAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<CountRow>(
            $"""
            SELECT c.ticket_type, count(*) AS count FROM tally_certificate c
            WHERE c.campaign = @campaign
              AND (NOT c.revoked OR EXISTS (SELECT 1 FROM tally_replacement r WHERE r.certificate = c.certificate
                AND NOT EXISTS (SELECT 1 FROM tally_certificate n WHERE n.certificate = r.replacement))
                OR ({s_wasUsedUnnoticedSql}))
              AND (c.booking IS NULL OR c.booking NOT IN (
                SELECT s.booking FROM tally_sign_up s
                WHERE s.campaign = @campaign AND s.state = {(int)SignUpState.Issuing}))
            GROUP BY c.ticket_type
            """,
            new { campaign, staff = Guid.Empty },
            cancellationToken
        );
        var tickets = new PlaceTally();
        foreach (var row in rows)
        {
            tickets.Add(row.TicketType, row.Count);
        }

        return tickets;
    }

    private static object ToAddedRow(PlaceClaim claim, SignUpDetails details) =>
        new
        {
            claim.Id,
            Name = details.Form.Name.Trim(),
            NameKey = NameKey.From(details.Form.Name),
            Email = details.Form.Email.Trim(),
            Recipient = Recipients.GetKey(details.Form.Email),
            claim.Mailbox,
            claim.TicketType,
            claim.Places,
            Answers = ColumnTypes.ToJson(details.Answers),
            details.Form.Language,
            details.Booking,
            CreatedAt = ColumnTypes.ToTicks(claim.CreatedAt),
        };

    private static object ToChangedRow(PlaceClaim claim) =>
        new
        {
            claim.Id,
            State = (int)claim.State,
            claim.Caller,
            DueAt = ColumnTypes.ToTicks(claim.DueAt),
            claim.QueueNumber,
            claim.IsMailDue,
        };

    private sealed record AddressRow(long Change, string? Address);

    private sealed record CountRow(string? TicketType, int Count);

    private sealed record PageRow(
        Guid Version,
        string Settings,
        string Site,
        DateTimeOffset? EventStart,
        bool IsActive,
        bool IsPaused,
        long Change,
        long LastEvent
    )
    {
        public SignUpSetup ToSetup() => new(ColumnTypes.FromJson<SignUpSettings>(Settings), Site, EventStart);
    }
}
