namespace Actors.Tallying.Ticketing;

/// <summary>Stores which reader added which certificate, and enforces each reader's limits.</summary>
/// <remarks>Readers are identified by their public IDs.</remarks>
internal sealed class WalkInStore(Tables tables, TimeProvider time)
{
    public const int MaxVoidedPerPage = 100;

    public ValueTask<WalkIn?> FindAsync(Guid certificate, CancellationToken cancellationToken) =>
        tables.FindAsync<WalkIn>(
            "SELECT certificate, reader_id, state, has_mail FROM tally_walk_in WHERE certificate = @certificate",
            new { certificate },
            cancellationToken
        );

    /// <summary>
    /// Reserves a UUID for a reader's walk-in, unless it is in use or the reader has reached its limit.
    /// </summary>
    /// <returns>The UUID's row, which may belong to another reader, or null if it has none.</returns>
    public async Task<WalkIn?> ClaimAsync(
        Guid certificate,
        ReaderInfo reader,
        Guid readerId,
        bool wantsMail,
        TallyingOptions limits,
        CancellationToken cancellationToken
    )
    {
        await tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.WalkIns)}
            INSERT INTO tally_walk_in (certificate, campaign, reader_id, reader_name, added_at, state, has_mail)
            SELECT @certificate, @campaign, @readerId, @readerName, @now, {(int)WalkInState.Claimed}, mails < @maxMails
            FROM (
              SELECT count(*) AS walk_ins, count(*) FILTER (WHERE has_mail) AS mails
              FROM tally_walk_in WHERE reader_id = @readerId) AS used
            WHERE walk_ins < @maxWalkIns
              AND NOT EXISTS (SELECT 1 FROM tally_certificate WHERE certificate = @certificate)
            ON CONFLICT DO NOTHING
            """,
            new
            {
                certificate,
                campaign = reader.Campaign,
                readerId,
                readerName = reader.Name,
                now = time.GetUtcNow(),
                maxWalkIns = limits.MaxWalkInsPerReader,
                maxMails = wantsMail ? limits.MaxWalkInMailsPerReader : 0,
            },
            cancellationToken
        );
        return await FindAsync(certificate, cancellationToken);
    }

    /// <summary>Moves a walk-in to a later state. Does nothing if it has already reached or passed it.</summary>
    public async Task AdvanceAsync(Guid certificate, WalkInState state, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_walk_in SET state = @next WHERE certificate = @certificate AND state < @next",
            new { certificate, next = (int)state },
            cancellationToken
        );

    /// <summary>Marks a reader's walk-ins as voided, including those that are still being issued.</summary>
    /// <remarks>A ticket that has since been imported or given a barcode is a purchase, and stays valid.</remarks>
    /// <param name="since">The earliest time of upload to void, or null for all.</param>
    public async Task VoidAsync(Guid readerId, DateTimeOffset? since, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_walk_in SET state = {(int)WalkInState.Voided}
            WHERE reader_id = @readerId AND added_at >= @since AND state < {(int)WalkInState.Voided}
              AND NOT EXISTS (SELECT 1 FROM tally_certificate c
                WHERE (c.import_baseline IS NOT NULL OR c.barcodes IS NOT NULL) AND c.certificate IN (
                  tally_walk_in.certificate, {TicketSql.Current("tally_walk_in.certificate")}))
            """,
            new { readerId, since = since ?? DateTimeOffset.MinValue },
            cancellationToken
        );

    /// <summary>Returns the next page of a reader's voided walk-ins that still have to be revoked.</summary>
    /// <param name="after">The last certificate of the previous page, or null.</param>
    public ValueTask<ImmutableArray<Guid>> ListVoidedAsync(
        Guid readerId,
        Guid? after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_walk_in
            WHERE reader_id = @readerId AND certificate > @after AND state = {(int)WalkInState.Voided}
            ORDER BY certificate LIMIT {MaxVoidedPerPage}
            """,
            new { readerId, after = after ?? Guid.Empty },
            cancellationToken
        );
}
