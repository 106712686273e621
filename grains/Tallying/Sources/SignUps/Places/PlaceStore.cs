namespace Actors.Tallying.Sources;

/// <summary>Reads and writes the places for <see cref="SignUpGrain"/>.</summary>
internal sealed class PlaceStore(Tables tables, PlaceTicketStore tickets, EventSessionStore sessions)
{
    private const string ChangedColumns =
        "id uuid, state smallint, caller text, due_at bigint, queue_number bigint, is_mail_due boolean, "
        + "places integer, names text, name text, name_key text";
    private const string AddedColumns =
        "id uuid, name text, name_key text, email text, recipient text, mailbox text, ticket_type text, "
        + "places integer, answers text, language text, booking uuid, created_at bigint, session_id uuid, "
        + "form_id uuid";
    private static readonly string s_isOpenSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle f
        WHERE f.campaign = @campaign AND f.stage > {(int)CampaignStage.Open})
        """;
    private const string SelectOwnVersionSql =
        "SELECT 1 FROM tally_sign_up_page p WHERE p.campaign = @campaign AND p.version = @next";

    /// <summary>Reads the version first. If another writer changes the rest meanwhile, the next write fails.</summary>
    /// <param name="known">
    /// The last snapshot with its stored changes. If the version is still the same, its claims and counts are taken over.
    /// </param>
    public async Task<PlaceSnapshot> ReadAsync(
        string campaign,
        PlaceScope scope,
        PlaceSnapshot? known,
        CancellationToken cancellationToken
    )
    {
        var page = await ReadPageAsync(campaign, cancellationToken);
        var reused = page.Version is not null && page.Version == known?.Version && !scope.IsEverything ? known : null;
        var claims = reused?.Claims ?? new(await ListClaimsAsync(campaign, cancellationToken));
        var owners = scope.SignUps.SelectMany(id => claims.ListForm(id).Take(1)).ToList();
        var concerned = scope.IsEverything ? claims.All : owners.SelectMany(own => claims.ListByMailbox(own.Mailbox));
        var ids = concerned.Select(claim => claim.SessionId).OfType<Guid>().Union(scope.Sessions).ToList();
        var found = await sessions.FindManyAsync(campaign, ids.Cast<Guid?>(), cancellationToken);
        var census = await tickets.FollowAsync(
            campaign,
            reused?.Tickets,
            page.Change,
            page.LastEvent,
            cancellationToken
        );
        await tickets.CountAsync(
            campaign,
            census,
            page.HasSessions ? found.Keys.Cast<Guid?>() : [null],
            cancellationToken
        );
        var candidates = scope
            .Candidates.Select(claims.Find)
            .OfType<PlaceClaim>()
            .Where(claim => claim.SessionId is not { } session || found.ContainsKey(session));
        var isIssuing = claims.Count(SignUpState.Issuing) > 0;
        return new(page.Version, reused?.Setup ?? page.ToSetup(), page.IsActive)
        {
            IsPaused = page.IsPaused,
            Claims = claims,
            HasSessions = page.HasSessions,
            Sessions = [.. found.Values],
            MissingSessions = [.. ids.Except(found.Keys)],
            OwnedTickets = await tickets.ListOwnedAsync([.. owners.Union(candidates)], cancellationToken),
            Tickets = census,
            TicketsBeingIssued = isIssuing
                ? await tickets.CountBeingIssuedAsync(campaign, census, cancellationToken)
                : new(),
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
        var written = await tables.WriteAsync<int>(
            string.Join(";\n", [writePage, .. ListStatements(changes), SelectOwnVersionSql]),
            new
            {
                campaign,
                version = version ?? Guid.Empty,
                next = changes.Version,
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

    /// <remarks>Changes are never upserts, which would bring back a row that was erased after it was read.</remarks>
    private IEnumerable<string> ListStatements(PlaceChanges changes)
    {
        if (changes.Added.Count > 0)
        {
            yield return $"""
                INSERT INTO tally_sign_up (campaign, state, caller, {Tables.GetColumnNames(AddedColumns)})
                SELECT @campaign, 0, '', {Tables.GetColumnNames(AddedColumns)}
                FROM {tables.JsonRowsSql("@added", AddedColumns)} WHERE EXISTS ({SelectOwnVersionSql})
                ON CONFLICT DO NOTHING
                """;
        }

        if (changes.Saved.Count > 0)
        {
            // The concatenation makes the update find its rows by ID, not by an index on the campaign.
            yield return $"""
                UPDATE tally_sign_up AS s SET state = item.state, caller = item.caller, due_at = item.due_at,
                  queue_number = item.queue_number, is_mail_due = item.is_mail_due, places = item.places,
                  names = item.names, name = coalesce(item.name, s.name), name_key = coalesce(item.name_key, s.name_key)
                FROM {tables.JsonRowsSql("@saved", ChangedColumns)}
                WHERE s.id = item.id AND s.campaign || '' = @campaign AND EXISTS ({SelectOwnVersionSql})
                  AND (s.state <> {(int)SignUpState.Booked} OR s.state = item.state)
                """;
        }

        if (changes.Deleted.Count > 0)
        {
            yield return $"""
                DELETE FROM tally_sign_up WHERE id IN (SELECT item.id FROM {tables.JsonRowsSql("@deleted", "id uuid")})
                  AND state <> {(int)SignUpState.Booked} AND EXISTS ({SelectOwnVersionSql})
                """;
        }
    }

    private async Task<PageRow> ReadPageAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<PageRow>(
            $"""
            SELECT p.version, p.settings, p.site, p.event_start, {SignUpPageStore.IsActiveSql} AS is_active,
              {EpochStore.HasUnconfirmedLossSql} AS is_paused,
              EXISTS (SELECT 1 FROM tally_session s WHERE s.campaign = @campaign) AS has_sessions,
              (SELECT coalesce(max(c.change), 0) FROM tally_certificate c WHERE c.campaign = @campaign) AS change,
              (SELECT coalesce(max(e.id), 0) FROM tally_event e WHERE e.campaign = @campaign) AS last_event
            FROM (SELECT 1) AS one_row LEFT JOIN tally_sign_up_page p ON p.campaign = @campaign
            """,
            new { campaign },
            cancellationToken
        );
        return rows[0];
    }

    private ValueTask<ImmutableArray<PlaceClaim>> ListClaimsAsync(
        string campaign,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<PlaceClaim>(
            $"""
            SELECT id, state, ticket_type, places, mailbox, caller, created_at, due_at, queue_number, is_mail_due,
              session_id, form_id, names
            FROM tally_sign_up WHERE campaign = @campaign AND (state < {(int)SignUpState.Booked} OR caller <> '')
            """,
            new { campaign },
            cancellationToken
        );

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
            claim.SessionId,
            claim.FormId,
            CreatedAt = ColumnTypes.ToTicks(claim.CreatedAt),
        };

    /// <remarks>A sign-up goes by the name of its first place, which changes if that place was a repeat.</remarks>
    private static object ToChangedRow(PlaceClaim claim)
    {
        var name = PlaceClaim.SplitNames(claim.Names).FirstOrDefault();
        return new
        {
            claim.Id,
            State = (int)claim.State,
            claim.Caller,
            DueAt = ColumnTypes.ToTicks(claim.DueAt),
            claim.QueueNumber,
            claim.IsMailDue,
            claim.Places,
            claim.Names,
            Name = name,
            NameKey = name is null ? null : NameKey.From(name),
        };
    }

    private sealed record PageRow(
        Guid? Version,
        string? Settings,
        string? Site,
        DateTimeOffset? EventStart,
        bool IsActive,
        bool IsPaused,
        bool HasSessions,
        long Change,
        long LastEvent
    )
    {
        public SignUpSetup ToSetup() =>
            new(ColumnTypes.FromJsonOrNull<SignUpSettings>(Settings) ?? new(), Site ?? "", EventStart);
    }
}
