using System.Runtime.CompilerServices;

namespace Actors.Tallying.Attendees;

/// <summary>Reads the tickets and entries from which a register is derived, in short queries.</summary>
/// <remarks>
/// Tickets come from <c>tally_certificate</c>, because the attendee list has no former holders, and does not tell a
/// holder's name from a buyer's.
/// </remarks>
public sealed class RegisterStore(Tables tables)
{
    internal const int RowsPerRead = 1_000;

    /// <summary>Bounds the work for a ticket's page. It covers a school's 500 pupils on 20 dates.</summary>
    private const int MaxTicketsOfAddress = 10_000;

    private static readonly string s_holderColumns = $"""
        {TicketSql.HolderId("c")} AS holder_id, {TicketSql.TicketId("c")} AS ticket_id, c.data,
        {CertificateRow.RecipientSql} AS recipient, c.session_id,
        (c.session_id IS NOT NULL AND {TicketOriginStore.IsWalkInSql}) AS is_walk_in,
        (c.is_self_named OR (c.ticket_id IS NOT NULL AND EXISTS (SELECT 1 FROM tally_certificate named
          WHERE {TicketSql.PrecedesForHolder("named", "c")} AND named.is_self_named))) AS is_self_named
        """;

    private static readonly string s_columns = $"""
        {s_holderColumns}, c.certificate, c.metadata, c.buyer_name, c.ticket_type,
        c.validity_start, c.validity_end, c.revoked, c.blocked, c.erased, c.signed_until, c.change,
        c.scope, coalesce(c.first_version, c.version) AS first_version, c.extra_entries,
        CASE WHEN NOT c.deleted THEN c.withdrawn_at END AS withdrawn_at
        """;

    /// <summary>Returns the tickets that may be valid within a window, or were until they were withdrawn.</summary>
    /// <remarks>One that changes meanwhile can be repeated.</remarks>
    internal async IAsyncEnumerable<RegisterTicket> ReadValidAsync(
        string campaign,
        TimeWindow window,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var signedUntil = ColumnTypes.ToTicks(window.From);
        var change = 0L;
        while (true)
        {
            // With a comparison of both columns at once, SQLite would pass over all earlier rows of the same end.
            var rows = await ReadAsync("c.signed_until = @signedUntil AND c.change > @change");
            var isLastOfEnd = rows.Length < RowsPerRead;
            var later = isLastOfEnd ? await ReadAsync("c.signed_until > @signedUntil") : [];
            foreach (var row in rows.Concat(later))
            {
                yield return row.ToTicket();
                signedUntil = row.SignedUntil;
                change = row.Change;
            }

            if (isLastOfEnd && later.Length < RowsPerRead)
            {
                yield break;
            }

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        }

        ValueTask<ImmutableArray<TicketRow>> ReadAsync(string position) =>
            tables.ListAsync<TicketRow>(
                $"""
                SELECT {s_columns} FROM tally_certificate c
                WHERE c.campaign = @campaign AND {position} AND coalesce(c.validity_start, 0) < @until
                  AND ((NOT c.revoked AND NOT c.blocked)
                    OR (c.session_id IS NULL AND c.withdrawn_at > @from AND NOT {TicketSql.IsReplacedForHolder("c")}))
                ORDER BY c.signed_until, c.change LIMIT {RowsPerRead}
                """,
                new
                {
                    campaign,
                    signedUntil,
                    change,
                    from = ColumnTypes.ToTicks(window.From),
                    until = ColumnTypes.ToTicks(window.Until),
                },
                cancellationToken
            );
    }

    /// <summary>Returns for each of a campaign's certificates the ticket as its holder last had it.</summary>
    internal ValueTask<ImmutableArray<(Guid Certificate, RegisterTicket Ticket)>> FindAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            GetFindSql(s_columns),
            new { campaign, ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            (FoundRow row) => (row.Wanted, row.ToTicket()),
            cancellationToken
        );

    /// <summary>Like <see cref="FindAsync"/>, but reads only what decides which tickets are one person.</summary>
    internal ValueTask<ImmutableArray<(Guid Certificate, RegisterTicket Ticket)>> FindHoldersAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            GetFindSql(s_holderColumns),
            new { campaign, ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            (FoundHolderRow row) => (row.Wanted, row.ToHolder()),
            cancellationToken
        );

    /// <summary>Returns the tickets that go or went to an address, each as its holder last had it.</summary>
    internal ValueTask<ImmutableArray<RegisterTicket>> ListByRecipientAsync(
        string campaign,
        string recipient,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {s_columns} FROM tally_certificate c
            WHERE c.campaign = @campaign AND {TicketStore.RecipientKeySql} = lower(@recipient)
              AND NOT {TicketSql.IsReplacedForHolder("c")}
            LIMIT {MaxTicketsOfAddress}
            """,
            new { campaign, recipient },
            (TicketRow row) => row.ToTicket(),
            cancellationToken
        );

    /// <summary>Returns the zones that have entries, including any that were deleted since.</summary>
    internal async Task<List<string>> ListZonesAsync(string campaign, CancellationToken cancellationToken)
    {
        var zones = new List<string>();
        while (
            await tables.FindAsync<string>(
                "SELECT zone FROM tally_entry WHERE campaign = @campaign AND zone > @after ORDER BY zone LIMIT 1",
                new { campaign, after = zones.LastOrDefault("") },
                cancellationToken
            )
                is { } zone
        )
        {
            zones.Add(zone);
        }

        return zones;
    }

    /// <summary>Returns a zone's entries in a window in batches, as far as the index has caught up.</summary>
    internal async IAsyncEnumerable<IReadOnlyList<IndexedEntry>> ReadEntriesAsync(
        string campaign,
        string zone,
        TimeWindow window,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var from = ColumnTypes.ToTicks(window.From);
        var until = ColumnTypes.ToTicks(window.Until);
        while (from < until)
        {
            // A batch ends after a time and not after a number of rows, because entries can have the same time.
            const string Range = "WHERE campaign = @campaign AND zone = @zone AND time >= @from AND time < @until";
            var last = await tables.FindAsync<long?>(
                $"SELECT time FROM tally_entry {Range} ORDER BY time LIMIT 1 OFFSET {RowsPerRead - 1}",
                CreateParameters(until),
                cancellationToken
            );
            var end = last + 1 ?? until;
            yield return await tables.ListAsync<IndexedEntry>(
                $"SELECT certificate, time, session_id FROM tally_entry {Range} ORDER BY time",
                CreateParameters(end),
                cancellationToken
            );
            from = end;
            await Task.Yield();
        }

        object CreateParameters(long end) =>
            new
            {
                campaign,
                zone,
                from,
                until = end,
            };
    }

    private string GetFindSql(string columns) =>
        $"""
            SELECT {columns}, wanted FROM (
              SELECT wanted, coalesce((
                SELECT later.certificate FROM tally_certificate given CROSS JOIN tally_certificate later
                WHERE given.certificate = wanted AND later.ticket_id = {TicketSql.TicketId("given")}
                  AND later.holder_id = {TicketSql.HolderId("given")}
                ORDER BY later.ordinal DESC LIMIT 1), wanted) AS held
              FROM {tables.JsonRowsSql("@ids", "wanted uuid")}) AS codes
            CROSS JOIN tally_certificate c WHERE c.certificate = held AND c.campaign || '' = @campaign
            """;

    private record HolderRow
    {
        public required Guid HolderId { get; init; }

        public required Guid TicketId { get; init; }

        public required string Data { get; init; }

        public required string? Recipient { get; init; }

        public required Guid? SessionId { get; init; }

        public required bool IsWalkIn { get; init; }

        public required bool IsSelfNamed { get; init; }

        /// <remarks>The full name is in the data, so the metadata is not needed.</remarks>
        public RegisterTicket ToHolder() =>
            new()
            {
                HolderId = HolderId,
                Identity = GetIdentity(TicketHolder.Read(ParsePairs(Data), metadata: [])),
                SessionId = SessionId,
                IsWalkIn = IsWalkIn,
                TicketId = HolderId == TicketId ? null : TicketId,
            };

        protected static ImmutableArray<TextPair> ParsePairs(string json)
        {
            try
            {
                return TextPairColumn.Parse(json);
            }
            catch (JsonException)
            {
                // One corrupt certificate must not make every report fail.
                return [];
            }
        }

        /// <remarks>
        /// A name that the attendee typed on the ticket's page identifies no one. Otherwise, typing another
        /// person's name would credit the attendee with that person's attendance.
        /// </remarks>
        protected string? GetIdentity(TicketHolder holder) =>
            IsSelfNamed ? null : AttendanceRules.GetIdentity(holder.Name.Full, Recipient ?? "");
    }

    private sealed record FoundHolderRow : HolderRow
    {
        public required Guid Wanted { get; init; }
    }

    private record TicketRow : HolderRow
    {
        public required Guid Certificate { get; init; }

        public required string Metadata { get; init; }

        public required string? BuyerName { get; init; }

        public required string? TicketType { get; init; }

        public required DateTimeOffset? ValidityStart { get; init; }

        public required DateTimeOffset? ValidityEnd { get; init; }

        public required bool Revoked { get; init; }

        public required bool Blocked { get; init; }

        public required bool Erased { get; init; }

        public required SessionScope Scope { get; init; }

        public required long FirstVersion { get; init; }

        public required DateTimeOffset? WithdrawnAt { get; init; }

        public required int ExtraEntries { get; init; }

        public required long SignedUntil { get; init; }

        public required long Change { get; init; }

        public RegisterTicket ToTicket()
        {
            var metadata = ParsePairs(Metadata);
            var holder = TicketHolder.Read(ParsePairs(Data), metadata);
            var name = holder.GetDisplayName(Certificate, BuyerName);
            return new()
            {
                HolderId = HolderId,
                Certificate = Certificate,
                Name = name,
                HasBuyerName = !holder.HasName && !string.IsNullOrEmpty(BuyerName),
                Identity = GetIdentity(holder),
                SessionId = SessionId,
                IsWalkIn = IsWalkIn,
                IsValid = !Revoked && !Blocked,
                SortKey = holder.HasName ? holder.Name.SortKey : PersonName.FromFull(name).SortKey,
                Recipient = Recipient ?? "",
                Reference = TicketKeys.ReadReference(metadata),
                Type = TicketType,
                Validity = new OwnValidity(ValidityStart, ValidityEnd).ToWindow(),
                Expectation = Expectation.Create(
                    SessionId,
                    Scope,
                    TicketType,
                    new(ValidityStart, ValidityEnd),
                    DateTimeOffset.FromUnixTimeSeconds(FirstVersion),
                    isValid: !Revoked && !Blocked,
                    WithdrawnAt
                ),
                ExtraEntries = ExtraEntries,
                IsErased = Erased,
                TicketId = HolderId == TicketId ? null : TicketId,
            };
        }
    }

    private sealed record FoundRow : TicketRow
    {
        public required Guid Wanted { get; init; }
    }
}

/// <param name="Certificate">The ticket's current certificate, even if a former holder made the entry.</param>
/// <param name="SessionId">See <see cref="Scan.SessionId"/>.</param>
internal sealed record IndexedEntry(Guid Certificate, DateTimeOffset Time, Guid? SessionId);
