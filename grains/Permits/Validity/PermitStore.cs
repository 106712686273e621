using Actors.Privacy;

namespace Actors.Permits;

/// <summary>
/// Reads permits for the public validity check and logs the checks. It also deletes expired permits, but only
/// <see cref="DossierStore"/> creates and updates them.
/// </summary>
public sealed class PermitStore(Tables tables, Totals totals, WithheldRecords withheld)
{
    private const int MaxDailyLookupsPerCaller = 20;
    private const int MaxDailyLookups = 200;

    /// <summary>Returns the permits with this number, highest dossier key first. Normally there is one.</summary>
    public async ValueTask<ImmutableArray<Permit>> ListAsync(long number, CancellationToken cancellationToken)
    {
        var permits = await tables.ListAsync(
            """
            SELECT record FROM permit
            WHERE number = @number OR key = (SELECT key FROM permit_merged WHERE former_key = @formerKey)
            ORDER BY key DESC LIMIT 100
            """,
            new { number, formerKey = ManualPermits.GetKey(number) },
            (byte[] record) => DossierCodec.Decode<Permit>(record),
            cancellationToken
        );
        return permits.RemoveAll(permit => withheld.Contains(DossierErasureKinds.Dossier, permit.Key));
    }

    /// <summary>Returns the numbers of the valid and upcoming permits with a reference.</summary>
    /// <remarks>If too many share it, the upcoming ones are left out, and then all.</remarks>
    public async Task<ImmutableArray<long>> ListNumbersAsync(
        string referenceKey,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        foreach (var condition in (string[])["ends >= @today", PermitRegister.CoversTodaySql])
        {
            var numbers = await tables.ListAsync<long>(
                $"""
                SELECT permit_number FROM permit_case
                WHERE reference_key = @referenceKey AND NOT withdrawn AND {condition} LIMIT @limit
                """,
                new
                {
                    referenceKey,
                    today = today.DayNumber,
                    limit = PermitReferences.MaxPermits + 1,
                },
                cancellationToken
            );
            if (numbers.Length <= PermitReferences.MaxPermits)
            {
                return numbers;
            }
        }

        return [];
    }

    /// <summary>Returns the number of the permit whose dossier's key was typed, or null.</summary>
    public async Task<long?> FindByDossierKeyAsync(TypedPermitNumber typed, CancellationToken cancellationToken)
    {
        var endings = typed.ListEndings().Select(number => new { number }).ToList();
        if (endings.Count == 0)
        {
            return null;
        }

        var rows = await tables.ListAsync<KeyRow>(
            $"""
            SELECT key, number FROM permit
            WHERE number IN (SELECT item.number FROM {tables.JsonRowsSql("@endings", "number bigint")})
            ORDER BY key LIMIT 100
            """,
            new { endings = ColumnTypes.ToJson(endings) },
            cancellationToken
        );
        return rows.FirstOrDefault(row => typed.IsKeyOf(row.Key))?.Number;
    }

    /// <summary>
    /// Deletes up to <paramref name="limit"/> permits that ended earlier than <paramref name="before"/>, and returns
    /// how many were deleted. Permits without an end date are kept.
    /// </summary>
    internal ValueTask<int> DeleteExpiredAsync(DateOnly before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            $"""
            {tables.AdvisoryLockSql(AdvisoryLock.PermitsAndReminders)}
            DELETE FROM permit WHERE key IN (SELECT key FROM permit WHERE ends < @before ORDER BY ends LIMIT @limit)
            """,
            new { before = before.DayNumber, limit },
            cancellationToken
        );

    /// <summary>Logs a check, unless its permit has had too many with that result in the last 24 hours.</summary>
    /// <remarks>
    /// Anyone who has seen a permit can check it without limit. The results count separately, so that wrong guesses
    /// cannot keep valid checks out of the log. Only the newest rows are read, because a day has no more of both.
    /// </remarks>
    /// <param name="day">The local date under which the figures count a logged check, unless it is of a sample.</param>
    public async ValueTask AddLookupAsync(PermitLookup lookup, DateOnly day, CancellationToken cancellationToken)
    {
        var isWithinLimits = new SqlStatement(
            $"""
            SELECT 1 WHERE (
              SELECT count(*) < {MaxDailyLookups}
                AND count(CASE WHEN client = @Client THEN 1 END) < {MaxDailyLookupsPerCaller}
              FROM (SELECT at, valid, client FROM permit_lookup WHERE number = @Number
                ORDER BY place DESC LIMIT {2 * MaxDailyLookups}) AS newest
              WHERE valid = @IsValid AND at > @since)
            """,
            new
            {
                lookup.Number,
                lookup.IsValid,
                lookup.Client,
                since = lookup.At.AddDays(-1),
            }
        );
        var log = new SqlStatement(
            """
            INSERT INTO permit_lookup (at, number, valid, client)
            SELECT @At, @Number, @IsValid, @Client WHERE EXISTS @isWithinLimits
            """,
            new
            {
                lookup.At,
                lookup.Number,
                lookup.IsValid,
                lookup.Client,
                isWithinLimits,
            }
        );
        var isCounted = new SqlStatement(
            "SELECT 1 WHERE EXISTS @isWithinLimits AND NOT EXISTS (SELECT 1 FROM permit_case WHERE key = @sampleKey)",
            new { isWithinLimits, sampleKey = ManualPermits.GetSampleKey(lookup.Number) }
        );
        await tables.WriteAsync([totals.Add([FigureStore.CreateCheck(day)], isCounted), log], cancellationToken);
    }

    /// <summary>Returns a page of the log of validity checks, newest first.</summary>
    /// <param name="before">
    /// The sequence number of the last row of the previous page, or null for the first page.
    /// </param>
    public ValueTask<ImmutableArray<PermitLookupRow>> ListLookupsAsync(
        long? number,
        long? before,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT place AS position, at, number, valid, client FROM permit_lookup
            WHERE place < @before {(number is null ? "" : "AND number = @number")} ORDER BY place DESC LIMIT @limit
            """,
            new
            {
                number,
                before = before ?? long.MaxValue,
                limit,
            },
            (LookupRow row) =>
                new PermitLookupRow(row.Position, new PermitLookup(row.At, row.Number, row.Valid, row.Client)),
            cancellationToken
        );

    /// <summary>
    /// Deletes old entries from the log of validity checks, and returns how many were deleted. For speed, only the
    /// first <paramref name="limit"/> rows in insertion order are examined. These are normally the oldest.
    /// </summary>
    internal ValueTask<int> DeleteOldLookupsAsync(
        DateTimeOffset before,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.WriteAsync(
            """
            DELETE FROM permit_lookup WHERE place IN (
              SELECT place FROM (SELECT place, at FROM permit_lookup ORDER BY place LIMIT @limit) AS oldest
              WHERE at < @before)
            """,
            new { before, limit },
            cancellationToken
        );

    /// <summary>Deletes up to <paramref name="limit"/> logged checks of some permits, and returns how many.</summary>
    internal ValueTask<int> DeleteLookupsAsync(
        IEnumerable<long> numbers,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.WriteAsync(
            $"""
            DELETE FROM permit_lookup WHERE place IN (
              SELECT place FROM permit_lookup
              WHERE number IN (SELECT item.number FROM {tables.JsonRowsSql("@numbers", "number bigint")}) LIMIT @limit)
            """,
            new { numbers = ColumnTypes.ToJson(numbers.Select(number => new { number })), limit },
            cancellationToken
        );

    private sealed record KeyRow(string Key, long Number);

    private sealed record LookupRow(long Position, DateTimeOffset At, long Number, bool Valid, string Client);
}
