using Actors.Privacy;

namespace Actors.Tallying.Privacy;

/// <summary>Finds and deletes sign-ups in all campaigns, for data-subject requests and retention.</summary>
internal sealed class SignUpRecordStore(Tables tables, SignUpWriter writer, TimeProvider time)
{
    private const int BatchSize = 1_000;

    /// <summary>Returns the sign-ups that match. It stops once there are more than a search can show.</summary>
    /// <param name="filter">Applies to the name, the email address and the companions.</param>
    public async Task<List<SignUp>> SearchAsync(
        TextFilter filter,
        Func<SignUp, bool> isMatch,
        CancellationToken cancellationToken
    )
    {
        List<SignUp> found = [];
        ImmutableArray<SignUp> page = [];
        do
        {
            page = await tables.ListAsync(
                $"""
                SELECT {SignUpRow.Columns} FROM tally_sign_up s
                WHERE s.id > @after AND {TextFilter.ToSql(tables, "@filter", "s.name", "s.email", "s.names")}
                ORDER BY s.id LIMIT {BatchSize}
                """,
                new { after = page.LastOrDefault()?.Id ?? Guid.Empty, filter = filter.Parameter },
                (SignUpRow row) => row.ToSignUp(),
                cancellationToken
            );

            found.AddRange(page.Where(isMatch));

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        } while (page.Length == BatchSize && found.Count <= IPersonalDataHandler.MaxResults);

        return found;
    }

    /// <summary>Counts a sign-up's certificates that are not erased, including revoked ones.</summary>
    public ValueTask<int> CountCertificatesAsync(SignUp signUp, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(*) FROM tally_certificate WHERE campaign = @Campaign AND booking = @Booking",
            new { signUp.Campaign, signUp.Booking },
            cancellationToken
        );

    /// <inheritdoc cref="SignUpWriter.TryDeleteAsync"/>
    public Task<bool> TryDeleteAsync(Guid id, CancellationToken cancellationToken) =>
        writer.TryDeleteAsync(id, cancellationToken);

    /// <summary>
    /// Removes a companion with their place, unless the sign-up has changed or is getting its tickets.
    /// </summary>
    public async Task<bool> TryRemoveCompanionAsync(SignUp signUp, string name, CancellationToken cancellationToken)
    {
        var kept = signUp.Names.Where((other, index) => index == 0 || other != name).ToList();
        return await writer.TryRemoveNamesAsync(signUp.Campaign, signUp.Id, signUp.Names, kept, cancellationToken);
    }

    /// <summary>Deletes sign-ups whose tickets are all erased, and old ones that never got any.</summary>
    /// <remarks>A finished date change has no tickets, but stays while it counts against its network.</remarks>
    /// <param name="waitingCutoff">Applies to the end of a waiting entry's session, or else to its creation.</param>
    public Task<int> DeleteObsoleteAsync(DateTimeOffset waitingCutoff, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var unconfirmedCutoff = now - SignUpLimits.UnconfirmedLifetime;
        var isObsolete = $"""
            ((s.state <= {(int)SignUpState.Held} AND s.created_at < @unconfirmedCutoff)
              OR (s.state = {(int)SignUpState.Waiting} AND @waitingCutoff > coalesce(
                (SELECT ends_at FROM tally_session WHERE id = s.session_id), s.created_at)
                AND NOT {CampaignLifecycleStore.IsKeptSql("s.campaign")})
              OR (s.state = {(int)SignUpState.Booked} AND (s.former_session_id IS NULL OR s.caller = '')
                AND NOT EXISTS (
                  SELECT 1 FROM tally_certificate c WHERE c.campaign = s.campaign AND c.booking = s.booking)))
            """;
        return Tables.DeleteInBatchesAsync(async limit =>
        {
            // Search outside the write, which makes scans wait on SQLite.
            var ids = await tables.ListAsync<Guid>(
                $"SELECT s.id FROM tally_sign_up s WHERE {isObsolete} LIMIT @limit",
                new
                {
                    unconfirmedCutoff,
                    waitingCutoff,
                    now,
                    limit,
                },
                cancellationToken
            );
            if (ids.IsEmpty)
            {
                return 0;
            }

            var stillObsolete = new SqlStatement(
                $"SELECT s.id, s.state FROM tally_sign_up s WHERE s.id IN @ids AND {isObsolete}",
                new
                {
                    unconfirmedCutoff,
                    waitingCutoff,
                    now,
                    ids = tables.SelectIds(ids),
                }
            );
            return await writer.DeleteAsync(stillObsolete, cancellationToken);
        });
    }
}
