using Actors.Webhooks;

namespace Actors.Permits;

/// <summary>What a restore keeps and counts of permits and dossiers.</summary>
internal static class PermitsRestoreKinds
{
    private static readonly ComparedTable s_dossiers = new(
        "permit_case",
        "key",
        "withdrawn, starts, ends, transfers, replaced_sheets"
    );
    private static readonly ComparedTable s_earlierTerms = new("permit_earlier_term", "key, starts", "ends");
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
        new(
            "replaced-permit-sheets",
            Translatable("permits with a replaced sheet, whose holders need a new one again"),
            [s_dossiers],
            EndLostSheetsAsync
        ),
        // The dossier itself stays, because its deletion may be the reason for the restore. A permit also loses its row
        // once it has ended, and when it becomes an entered permit.
        new(
            "deleted-permits",
            Translatable("deleted or refused permits, which are now withdrawn"),
            [s_permits, s_dossiers],
            comparison =>
                WithdrawAsync(
                    comparison,
                    $"""
                    key IN (SELECT key FROM main.permit WHERE coalesce(ends, @today) >= @today)
                    AND key NOT IN (
                      SELECT coalesce(m.key, p.key) FROM replaced.permit p
                      LEFT JOIN main.permit_merged m ON m.former_key = p.key)
                    AND key NOT IN (
                      SELECT p.key FROM main.permit p
                      JOIN replaced.permit_case kept ON kept.key = '{ManualPermits.KeyPrefix}' || p.number
                      WHERE NOT kept.withdrawn AND kept.key NOT IN (SELECT key FROM main.permit_case))
                    """
                )
        )
        {
            IsInferred = true,
        },
        new(
            "shortened-permits",
            Translatable("permits with a removed or shortened term"),
            [s_dossiers, s_earlierTerms],
            KeepRemovedDaysAsync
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
        PermitReminderStore.Table.CreateRestoreKind(
            "sent-permit-reminders",
            Translatable("reminders that were already sent for permits"),
            "later.key IN (SELECT key FROM main.permit_case)"
        ),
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

    /// <summary>
    /// Does what <see cref="DossierGrain.ReplaceSheetAsync"/> does. The backup has the lost sheet's secret, and lacks the
    /// code that replaced it.
    /// </summary>
    private static async Task<int> EndLostSheetsAsync(RestoreComparison comparison)
    {
        var rows = await comparison.ListAsync<DossierRow>(
            """
            SELECT c.key, c.record FROM main.permit_case c JOIN replaced.permit_case r ON r.key = c.key
            WHERE r.replaced_sheets > c.replaced_sheets
            """
        );
        var now = comparison.Now;
        foreach (var (key, record) in rows)
        {
            var document = DossierCodec.Decode<DossierStore.Document>(record);
            var old = StoredDossier.From(old: null, document.Case, now) with
            {
                Certificate = document.Certificate,
                WithdrawnAt = document.WithdrawnAt,
                Imports = [.. document.Imports ?? []],
                FormerImports = document.FormerImports,
                FormerBirthDates = [.. document.FormerBirthDates ?? []],
            };
            var next = old.WithNewSheet(now);
            var changed = document with
            {
                Case = next.Record,
                Certificate = next.Certificate,
                Imports = null,
                FormerImports = next.FormerImports,
                FormerBirthDates = [.. next.FormerBirthDates],
            };
            await comparison.ExecuteAsync(
                """
                UPDATE permit_case SET record = @document, version = version + 1, saved_at = @now, next_look = @now,
                  import_id = NULL, imported_at = NULL,
                  replaced_sheets = (SELECT replaced_sheets FROM replaced.permit_case r WHERE r.key = @key)
                WHERE key = @key;
                UPDATE permit SET record = @permit WHERE key = @key
                """,
                new
                {
                    key,
                    now,
                    document = DossierCodec.Encode(changed),
                    permit = next.Permit is null ? null : DossierCodec.Encode(next.Permit),
                }
            );
            await ReportAsync(comparison, next.Record, PermitChangeKinds.SheetReplaced, PermitWebhookEvents.Changed);
        }

        return rows.Length;
    }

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

    /// <summary>
    /// Keeps only the days that a permit has in both databases. One that has none left is withdrawn. A source sends its
    /// own dates again.
    /// </summary>
    private static async Task<int> KeepRemovedDaysAsync(RestoreComparison comparison)
    {
        var rows = await comparison.ListAsync<DossierRow>(
            $"""
            SELECT key, record FROM main.permit_case
            WHERE key IN (SELECT key FROM ({SelectTermsSql("main")} EXCEPT {SelectTermsSql("replaced")}))
              AND key NOT IN (
                SELECT m.key FROM main.permit_merged m JOIN replaced.permit_case r ON r.key = m.former_key)
            """
        );
        var count = 0;
        foreach (var row in rows.Where(row => ManualPermits.IsKey(row.Key)))
        {
            var document = DossierCodec.Decode<DossierStore.Document>(row.Record);
            var later = await comparison.ListAsync<TermRow>(
                $"{SelectTermsSql("replaced")} WHERE key = @Key ORDER BY starts",
                new { row.Key }
            );
            var terms = document.Case.ListTerms();
            var kept = terms.Clip([.. later.Select(term => term.ToTerm())]);
            if (later.IsEmpty || kept.SequenceEqual(terms) || (kept.IsEmpty && document.WithdrawnAt is not null))
            {
                continue;
            }

            if (kept.IsEmpty)
            {
                await WithdrawAsync(comparison, row);
            }
            else
            {
                await ReplaceTermsAsync(comparison, document, kept);
                await ReportAsync(
                    comparison,
                    document.Case,
                    PermitChangeKinds.TermChanged,
                    PermitWebhookEvents.Changed
                );
            }

            count++;
        }

        return count;

        static string SelectTermsSql(string database) =>
            $"""
                SELECT key, starts, ends FROM (
                  SELECT key, starts, ends FROM {database}.permit_case WHERE starts IS NOT NULL AND ends IS NOT NULL
                  UNION ALL SELECT key, starts, ends FROM {database}.permit_earlier_term)
                """;
    }

    /// <summary>
    /// Does what <see cref="DossierGrain.RemoveTermAsync"/> does. The dossier becomes due, so that its grain updates the
    /// certificate and the reminder.
    /// </summary>
    private static async Task ReplaceTermsAsync(
        RestoreComparison comparison,
        DossierStore.Document document,
        ImmutableArray<PermitTerm> terms
    )
    {
        var record = document.Case.WithTerms(terms);
        var changed = CloseImports(document) with
        {
            Case = record,
            Certificate = document.Certificate is { } certificate ? certificate with { IsStale = true } : null,
        };
        var permit = PermitRules.CreatePermit(record)! with { IsWithdrawn = document.WithdrawnAt is not null };
        var earlier = record.EarlierTerms.Select(term => new[] { term.Starts.DayNumber, term.Ends.DayNumber });
        await comparison.ExecuteAsync(
            $"""
            {PermitReminderStore.Table.Drop("r.key = @key")}
            UPDATE permit_case SET starts = @starts, ends = @ends, record = @document, version = version + 1,
              saved_at = @now, next_look = @now, import_id = NULL, imported_at = NULL, match_keys = @matchKeys
            WHERE key = @key;
            UPDATE permit SET ends = @ends, record = @permit WHERE key = @key;
            DELETE FROM permit_earlier_term WHERE key = @key;
            INSERT INTO permit_earlier_term (key, starts, ends)
              SELECT @key, value ->> 0, value ->> 1 FROM json_each(@earlier)
            """,
            new
            {
                key = record.Key,
                now = comparison.Now,
                starts = terms[^1].Starts.DayNumber,
                ends = terms[^1].Ends.DayNumber,
                document = DossierCodec.Encode(changed),
                permit = DossierCodec.Encode(permit),
                earlier = JsonSerializer.Serialize(earlier),
                matchKeys = PermitMatchKeys.Encode(record, document.Baseline),
            }
        );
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

    private static async Task<int> WithdrawAsync(RestoreComparison comparison, string condition)
    {
        var rows = await comparison.ListAsync<DossierRow>(
            $"SELECT key, record FROM main.permit_case WHERE NOT withdrawn AND {condition}",
            new { today = DateOnly.FromDateTime(comparison.Now.UtcDateTime).DayNumber }
        );
        foreach (var row in rows)
        {
            await WithdrawAsync(comparison, row);
        }

        return rows.Length;
    }

    /// <summary>
    /// Does what <see cref="DossierGrain.SetWithdrawnAsync"/> does. The dossier becomes due, so that its grain revokes
    /// a certificate that is still valid.
    /// </summary>
    private static async Task WithdrawAsync(RestoreComparison comparison, DossierRow row)
    {
        var (key, record) = row;
        var now = comparison.Now;
        var document = DossierCodec.Decode<DossierStore.Document>(record);
        var stale = document.Certificate is { } certificate ? certificate with { IsStale = true } : null;
        var withdrawn = CloseImports(document) with { WithdrawnAt = now, Certificate = stale };
        var permits = await comparison.ListAsync<byte[]>(
            "SELECT record FROM main.permit WHERE key = @key",
            new { key }
        );
        var permit = permits is [var stored] ? DossierCodec.Decode<Permit>(stored) : null;
        await comparison.ExecuteAsync(
            $"""
            {PermitReminderStore.Table.Drop("r.key = @key")}
            UPDATE permit_case SET withdrawn = TRUE, record = @document, version = version + 1, saved_at = @now,
              next_look = @now, import_id = NULL, imported_at = NULL
            WHERE key = @key;
            UPDATE permit SET record = @permit WHERE key = @key
            """,
            new
            {
                key,
                now,
                document = DossierCodec.Encode(withdrawn),
                permit = permit is null ? null : DossierCodec.Encode(permit with { IsWithdrawn = true }),
            }
        );
        await ReportAsync(comparison, document.Case, PermitChangeKinds.Withdrawn, PermitWebhookEvents.Withdrawn);
    }

    /// <summary>Adds a repeated change to the permit's history and to the outbox of webhooks.</summary>
    private static async Task ReportAsync(
        RestoreComparison comparison,
        Dossier record,
        string kind,
        ChangeEventType<PermitIds> type
    )
    {
        var actor = Actor.Product.Through(ParentOperation.Restore);
        var entry = new HistoryEntry(Guid.NewGuid(), comparison.Now, kind, actor);
        await comparison.ExecuteAsync([
            HistoryStatements.Add(PermitHistory.GetRecord(record.Key), entry),
            WebhookOutbox.QueueInBackup(PermitWebhookEvents.Create(type, record, actor, comparison.Now)),
        ]);
    }

    /// <summary>Keeps the undo of an import from taking back what the restore has kept.</summary>
    private static DossierStore.Document CloseImports(DossierStore.Document document) =>
        document with
        {
            Imports = null,
            FormerImports = [.. document.FormerImports, .. (document.Imports ?? []).Select(step => step.ImportId)],
        };

    private sealed record DossierRow(string Key, byte[] Record);

    private sealed record TermRow(string Key, int Starts, int Ends)
    {
        public PermitTerm ToTerm() => new(DateOnly.FromDayNumber(Starts), DateOnly.FromDayNumber(Ends));
    }
}
