namespace Actors.Tallying.Sources;

/// <summary>Reads and writes the places for <see cref="SignUpGrain"/>.</summary>
internal sealed class PlaceStore(
    Tables tables,
    SignUpWriter writer,
    PlaceTicketStore tickets,
    SessionPlaceStore ticketsWithoutSession,
    EventSessionStore sessions
)
{
    /// <summary>Reads the version first. If another writer changes the rest meanwhile, the next write fails.</summary>
    /// <param name="known">
    /// The last snapshot with its stored changes. If the version is still the same, its claims and counts are taken over.
    /// </param>
    public async Task<PlaceSnapshot> ReadAsync(
        string campaign,
        EntryRules rules,
        PlaceScope scope,
        PlaceSnapshot? known,
        CancellationToken cancellationToken
    )
    {
        var page = await ReadPageAsync(campaign, cancellationToken);
        var reused = page.Version is not null && page.Version == known?.Version && !scope.IsEverything ? known : null;
        var claims = reused?.Claims ?? new(await ListClaimsAsync(campaign, cancellationToken));
        var owners = scope
            .SignUps.SelectMany(id => claims.ListForm(id).Take(1))
            .Select(claim => new PlaceOwner(claim.Id, claim.Mailbox))
            .Union(scope.Owners)
            .ToList();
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
        var withoutSession = await ticketsWithoutSession.CountAsync(
            campaign,
            rules,
            found.Values,
            page.HasTicketsWithoutSession,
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
            OwnedTickets = await tickets.ListOwnedAsync(
                [.. owners.Select(owner => owner.SignUp).Union(candidates.Select(claim => claim.Id))],
                cancellationToken
            ),
            Tickets = census,
            TicketsWithoutSession = ToTally(withoutSession),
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
        var changes = ledger.Changes;
        var write = new SignUpWrite(
            changes.Version,
            ledger.Setup,
            [.. changes.Added.Select(pair => ToAddedRow(changes.Saved[pair.Key], pair.Value))],
            [.. changes.Saved.Values.Select(ToChangedRow)],
            [.. changes.Deleted]
        );
        return await writer.TryWriteAsync(campaign, version, write, cancellationToken);
    }

    private async Task<PageRow> ReadPageAsync(string campaign, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<PageRow>(
            $"""
            SELECT p.version, p.settings, p.site, p.event_start, {SignUpPageStore.IsActiveSql} AS is_active,
              {EpochStore.HasUnconfirmedLossSql} AS is_paused,
              EXISTS (SELECT 1 FROM tally_session s WHERE s.campaign = @campaign) AS has_sessions,
              {SessionPlaceStore.HasTicketsWithoutSessionSql} AS has_tickets_without_session,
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
              session_id, form_id, names, former_session_id, former_tickets
            FROM tally_sign_up WHERE campaign = @campaign AND (state < {(int)SignUpState.Booked} OR caller <> '')
            """,
            new { campaign },
            cancellationToken
        );

    private static PlaceTally ToTally(List<PlacesWithoutSession> parts)
    {
        var tally = new PlaceTally();
        parts.ForEach(part => tally.Add(part.Type, part.Taken, part.SessionId));
        return tally;
    }

    private static AddedSignUpRow ToAddedRow(PlaceClaim claim, SignUpDetails details) =>
        new(
            claim.Id,
            details.Form.Name.Trim(),
            NameKey.From(details.Form.Name),
            details.Form.Email.Trim(),
            Recipients.GetKey(details.Form.Email),
            claim.Mailbox,
            claim.TicketType,
            claim.Places,
            ColumnTypes.ToJson(details.Answers),
            ColumnTypes.ToJson(details.Disclosed),
            details.Form.Places,
            details.Form.Language,
            details.Booking,
            ColumnTypes.ToTicks(claim.CreatedAt),
            claim.SessionId,
            claim.FormId,
            claim.FormerSessionId,
            claim.FormerTickets
        );

    /// <remarks>A sign-up goes by the name of its first place, which changes if that place was a repeat.</remarks>
    private static ChangedSignUpRow ToChangedRow(PlaceClaim claim)
    {
        var name = PlaceClaim.SplitNames(claim.Names).FirstOrDefault();
        return new(
            claim.Id,
            (int)claim.State,
            claim.Caller,
            ColumnTypes.ToTicks(claim.DueAt),
            claim.QueueNumber,
            claim.IsMailDue,
            claim.Places,
            claim.Names,
            name,
            name is null ? null : NameKey.From(name)
        );
    }

    private sealed record PageRow(
        Guid? Version,
        string? Settings,
        string? Site,
        DateTimeOffset? EventStart,
        bool IsActive,
        bool IsPaused,
        bool HasSessions,
        bool HasTicketsWithoutSession,
        long Change,
        long LastEvent
    )
    {
        public SignUpSetup ToSetup() =>
            new(ColumnTypes.FromJsonOrNull<SignUpSettings>(Settings) ?? new(), Site ?? "", EventStart);
    }
}
