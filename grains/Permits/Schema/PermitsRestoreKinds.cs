namespace Actors.Permits;

/// <summary>What a restore keeps and counts of permits and dossiers.</summary>
internal static class PermitsRestoreKinds
{
    private static readonly ComparedTable s_dossiers = new("permit_case", "key", "withdrawn, starts, ends, transfers");
    private static readonly ComparedTable s_permits = new("permit", "key");
    private static readonly ComparedTable s_details = ComparedTable.ForSetting(OfficeDetailStore.SettingName);

    public static IReadOnlyList<RestoreKind> Withdrawals { get; } =
    [
        new("withdrawn-permits", Translatable("withdrawn permits"), [s_dossiers], comparison => WithdrawAsync(
                comparison,
                """
                key IN (
                  SELECT coalesce(m.key, c.key) FROM replaced.permit_case c
                  LEFT JOIN main.permit_merged m ON m.former_key = c.key WHERE c.withdrawn)
                """
            )),
        // The backup has only the former holder, whose sheet must stay invalid.
        new(
            "transferred-permits",
            Translatable("permits that had a new holder, which are now withdrawn"),
            [s_dossiers],
            comparison =>
                WithdrawAsync(
                    comparison,
                    """
                    key IN (
                      SELECT c.key FROM main.permit_case c JOIN replaced.permit_case r ON r.key = c.key
                      WHERE r.transfers > c.transfers)
                    """
                )
        ),
        // The dossier itself stays, because its deletion may be the reason for the restore. A permit also loses its row
        // once it has ended.
        new(
            "deleted-permits",
            Translatable("deleted or refused permits, which are now withdrawn"),
            [s_permits],
            comparison =>
                WithdrawAsync(
                    comparison,
                    """
                    key IN (SELECT key FROM main.permit WHERE coalesce(ends, @today) >= @today)
                    AND key NOT IN (
                      SELECT coalesce(m.key, p.key) FROM replaced.permit p
                      LEFT JOIN main.permit_merged m ON m.former_key = p.key)
                    """
                )
        )
        {
            IsInferred = true,
        },
        new(
            "hidden-permit-details",
            Translatable("details of permits that fewer people may see"),
            [s_details],
            KeepHiddenDetailsAsync
        )
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "removed-dossier-sources",
            Translatable("removed sources of dossiers"),
            new("permit_source", "name", "procedure_number"),
            """
            UPDATE permit_source SET address = NULL, procedure_number = NULL, token = NULL
            WHERE address IS NOT NULL
              AND name IN (SELECT name FROM replaced.permit_source WHERE procedure_number IS NULL)
            """
        ) with
        {
            IsInferred = true,
        },
    ];

    public static IReadOnlyList<RestoreKind> Losses { get; } =
    [
        RestoreKind.FromAdditions(
            "dossiers",
            Translatable("permits and dossiers"),
            s_dossiers,
            "key NOT IN (SELECT former_key FROM main.permit_merged)"
        ),
        new(
            "permit-terms",
            Translatable("renewals and other changes to the dates of permits"),
            [s_dossiers],
            CountChangedTermsAsync
        ),
    ];

    /// <summary>A detail that was removed comes back for the office alone.</summary>
    private static async Task<int> KeepHiddenDetailsAsync(RestoreComparison comparison)
    {
        var restored = await ReadAsync("main.setting");
        var later = (await ReadAsync($"replaced.{s_details.Name}")).ToDictionary(
            detail => detail.Id,
            detail => detail.Audience,
            StringComparer.Ordinal
        );
        ImmutableArray<OfficeDetail> kept =
        [
            .. restored.Select(detail =>
                detail with
                {
                    Audience = new[] { detail.Audience, later.GetValueOrDefault(detail.Id) }.Min(),
                }
            ),
        ];
        var count = kept.Except(restored).Count();
        if (count > 0)
        {
            await comparison.ExecuteAsync(
                $"UPDATE setting SET value = @value WHERE {s_details.Filter}",
                new { value = DossierCodec.Encode(kept) }
            );
        }

        return count;

        async Task<ImmutableArray<OfficeDetail>> ReadAsync(string table) =>
            await comparison.ListAsync<byte[]>($"SELECT value FROM {table} WHERE {s_details.Filter}") is [var stored]
                ? OfficeDetailStore.Decode(stored)
                : [];
    }

    private static async Task<int> CountChangedTermsAsync(RestoreComparison comparison)
    {
        var counts = await comparison.ListAsync<int>(
            """
            SELECT count(*) FROM main.permit_case c JOIN replaced.permit_case r ON r.key = c.key
            WHERE (r.starts <> c.starts OR r.ends <> c.ends) AND c.key NOT IN (
              SELECT m.key FROM main.permit_merged m JOIN replaced.permit_case unmerged ON unmerged.key = m.former_key)
            """
        );
        return counts[0];
    }

    /// <summary>
    /// Does what <see cref="DossierGrain.SetWithdrawnAsync"/> does. The dossier becomes due, so that its grain revokes
    /// a certificate that is still valid.
    /// </summary>
    private static async Task<int> WithdrawAsync(RestoreComparison comparison, string condition)
    {
        var now = comparison.Now;
        var rows = await comparison.ListAsync<DossierRow>(
            $"SELECT key, record FROM main.permit_case WHERE NOT withdrawn AND {condition}",
            new { today = DateOnly.FromDateTime(now.UtcDateTime).DayNumber }
        );
        foreach (var (key, record) in rows)
        {
            var document = DossierCodec.Decode<DossierStore.Document>(record);
            var stale = document.Certificate is { } certificate ? certificate with { IsStale = true } : null;
            var permits = await comparison.ListAsync<byte[]>(
                "SELECT record FROM main.permit WHERE key = @key",
                new { key }
            );
            var permit = permits is [var stored] ? DossierCodec.Decode<Permit>(stored) : null;
            await comparison.ExecuteAsync(
                $"""
                {PermitReminderSql.Drop("r.key = @key")}
                UPDATE permit_case SET withdrawn = TRUE, record = @document, version = version + 1, saved_at = @now,
                  next_look = @now
                WHERE key = @key;
                UPDATE permit SET record = @permit WHERE key = @key
                """,
                new
                {
                    key,
                    now,
                    document = DossierCodec.Encode(document with { WithdrawnAt = now, Certificate = stale }),
                    permit = permit is null ? null : DossierCodec.Encode(permit with { IsWithdrawn = true }),
                }
            );
        }

        return rows.Length;
    }

    private sealed record DossierRow(string Key, byte[] Record);
}
