using System.Collections.Concurrent;

namespace Actors.Tallying.Outbox;

/// <summary>Counts a campaign's tickets by the status of their email.</summary>
public sealed class TicketMailCounter(Tables tables, TimeProvider time)
{
    private const int Unsent = (int)OutboxState.Cancelled;
    private const string AddressSql = $"coalesce({CertificateRow.RecipientSql}, '') AS address";

    /// <summary>The tickets whose holders are about to get the notice of a move, and so need no other email.</summary>
    private static readonly string s_selectAnnouncedSql = $"""
        SELECT due.certificate FROM tally_message l CROSS JOIN tally_outbox due
        WHERE l.campaign = @campaign AND l.notice = {(int)ScheduleNoticeKind.Moved} AND {OutboxConditions.IsReleased}
          AND due.message = l.id AND due.state = {(int)OutboxState.Requested}
        """;

    private static readonly string s_timesColumns =
        $"c.ticket_type, c.validity_start, c.validity_end, {SessionTimesSql.Columns}, "
        + $"CASE WHEN c.certificate IN ({s_selectAnnouncedSql}) THEN NULL "
        + $"WHEN m.state >= {(int)OutboxState.Queued} AND {OutboxSql.IsCurrentAddress} THEN m.times "
        + $"ELSE {OutboxSql.KnownTimes} END AS times";

    private const string FromTicketsSql =
        $"FROM tally_certificate c LEFT JOIN tally_outbox m ON {OutboxSql.IsOwnTicketMail} "
        + $"WHERE c.campaign = @campaign AND {TicketStore.CanBeIssuedSql}";

    /// <summary>The index on <c>signed_until</c> skips the tickets of past sessions.</summary>
    private const string FromCurrentTicketsSql = $"{FromTicketsSql} AND c.signed_until > @now";

    private readonly ConcurrentDictionary<(string Campaign, bool SkipsPast), CachedCounts> _cache = new();

    /// <summary>Returns the counts. Counting 100,000 tickets takes a second, so they are kept until a change.</summary>
    /// <param name="rules">The rules, current or planned, that decide which tickets are outdated.</param>
    public async Task<TicketMailCounts> CountAsync(
        string campaign,
        EntryRules rules,
        CancellationToken cancellationToken,
        bool skipPastSessions = false
    )
    {
        var now = time.GetUtcNow();
        var skipsPast = skipPastSessions && rules.Event.HasSessions;
        var version = await tables.FindAsync<VersionRow>(
            """
            SELECT (SELECT max(change) FROM tally_certificate WHERE campaign = @campaign) AS change,
              (SELECT revision FROM tally_letter WHERE campaign = @campaign) AS revision
            """,
            new { campaign },
            cancellationToken
        );
        if (
            _cache.TryGetValue((campaign, skipsPast), out var known)
            && known.Version == version
            && now < known.NextExpiry
            && EntryRulesEditor.AreEqual(known.Rules, rules)
        )
        {
            return known.Counts;
        }

        var groups = await tables.ListAsync<CountRow>(
            $"""
            SELECT {OutboxSql.TicketMailState} AS state, {s_timesColumns},
              count(*) AS count, count(c.barcodes) AS from_shop
            {(skipsPast ? FromCurrentTicketsSql : FromTicketsSql)} GROUP BY 1, 2, 3, 4, 5, 6, 7
            """,
            new { campaign, now },
            cancellationToken
        );
        var written = groups.Where(group => group.State is Unsent or (int)OutboxState.Queued or (int)OutboxState.Sent);
        var expired = groups
            .Where(group => group.State == Unsent && group.ValidityEnd <= now)
            .Sum(group => group.Count);
        var counts = new TicketMailCounts(
            WithoutAddress: CountIn(OutboxSql.NoAddress),
            Unsent: CountIn(Unsent) - expired,
            Queued: CountIn((int)OutboxState.Requested) + CountIn((int)OutboxState.Queued),
            Sent: CountIn((int)OutboxState.Sent),
            Failed: CountIn((int)OutboxState.Failed)
        )
        {
            Expired = expired,
            FromShop = groups
                .Where(group => group.State == Unsent && (group.ValidityEnd is null || group.ValidityEnd > now))
                .Sum(group => group.FromShop),
            Outdated = SelectOutdated(written, rules).Sum(group => group.Count),
        };
        var nextExpiry = groups.Where(group => group.ValidityEnd > now).Min(group => group.ValidityEnd);
        _cache[(campaign, skipsPast)] = new(version, rules, counts, nextExpiry ?? DateTimeOffset.MaxValue);
        return counts;

        int CountIn(int state) => groups.Where(group => group.State == state).Sum(group => group.Count);
    }

    /// <summary>Counts what would be sent. It parses every address, so do not poll it.</summary>
    public async Task<MailingPlan> PlanAsync(
        string campaign,
        EntryRules rules,
        CancellationToken cancellationToken,
        bool skipShopTickets = false
    )
    {
        var unsent = await ListRecipientsAsync(campaign, Unsent, skipShopTickets, cancellationToken);
        var failed = await ListRecipientsAsync(campaign, (int)OutboxState.Failed, skipShopTickets, cancellationToken);
        var outdated = await ListOutdatedAsync(campaign, rules, cancellationToken);
        return new(
            Recipients.Measure(unsent),
            Recipients.Measure([.. unsent, .. failed]),
            Recipients.Measure([.. outdated.Select(ticket => ticket.Recipient)])
        );
    }

    /// <summary>Returns the tickets that <see cref="TicketMailCounts.Outdated"/> counts.</summary>
    public async Task<IReadOnlyList<OutdatedTicket>> ListOutdatedAsync(
        string campaign,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var written = await tables.ListAsync<WrittenRow>(
            $"""
            SELECT m.certificate, m.mail, m.recipient, {s_timesColumns} {FromCurrentTicketsSql}
              AND {OutboxSql.TicketMailState} IN ({(int)OutboxState.Queued}, {(int)OutboxState.Sent})
            """,
            new { campaign, now },
            cancellationToken
        );
        var unsent = await tables.ListAsync<UnsentRow>(
            $"""
            SELECT c.certificate, {AddressSql}, {s_timesColumns} {FromCurrentTicketsSql}
              AND {OutboxSql.TicketMailState} = {Unsent} AND {OutboxSql.KnownTimes} IS NOT NULL
            """,
            new { campaign, now },
            cancellationToken
        );
        return
        [
            .. SelectOutdated(written, rules)
                .Select(row => new OutdatedTicket(row.Certificate, row.Mail, row.Recipient)),
            .. SelectOutdated(unsent, rules)
                .Select(row => new OutdatedTicket(row.Certificate, Mail: null, Recipients.GetKey(row.Address))),
        ];
    }

    private IEnumerable<T> SelectOutdated<T>(IEnumerable<T> rows, EntryRules rules)
        where T : TimesRow =>
        rows.GroupBy(row => (row.TicketType, row.ValidityStart, row.ValidityEnd, row.SessionStart, row.Times))
            .Where(alike => alike.First().IsOutdated(rules, time.GetUtcNow()))
            .SelectMany(alike => alike);

    private ValueTask<ImmutableArray<string>> ListRecipientsAsync(
        string campaign,
        int state,
        bool skipShopTickets,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {AddressSql} {FromCurrentTicketsSql} AND {OutboxSql.TicketMailState} = @state
              AND (c.validity_end IS NULL OR c.validity_end > @now) {(skipShopTickets ? "AND c.barcodes IS NULL" : "")}
            """,
            new
            {
                campaign,
                state,
                now = ColumnTypes.ToTicks(time.GetUtcNow()),
            },
            (string address) => Recipients.GetKey(address),
            cancellationToken
        );

    private sealed record CachedCounts(
        VersionRow? Version,
        EntryRules Rules,
        TicketMailCounts Counts,
        DateTimeOffset NextExpiry
    );

    private sealed record VersionRow(long? Change, long? Revision);

    private abstract record TimesRow
    {
        public required string? TicketType { get; init; }

        public required DateTimeOffset? ValidityStart { get; init; }

        public required DateTimeOffset? ValidityEnd { get; init; }

        public required string? Times { get; init; }

        public required DateTimeOffset? SessionStart { get; init; }

        public required DateTimeOffset? SessionEnd { get; init; }

        /// <summary>A new place does not concern the attendees of past sessions.</summary>
        public bool IsOutdated(EntryRules rules, DateTimeOffset now)
        {
            if (Times is null || (SessionEnd is not null && ValidityEnd <= now))
            {
                return false;
            }

            var validity = new TicketValidity(rules, rules.FindType(TicketType), ValidityStart, ValidityEnd)
            {
                Session = SessionTimesSql.ToWindow(SessionStart, SessionEnd),
            };
            return Times != new TicketTimes(validity).Fingerprint;
        }
    }

    private sealed record CountRow(int State, int Count, int FromShop) : TimesRow;

    private sealed record UnsentRow(Guid Certificate, string Address) : TimesRow;

    private sealed record WrittenRow(Guid Certificate, string Mail, string Recipient) : TimesRow;
}
