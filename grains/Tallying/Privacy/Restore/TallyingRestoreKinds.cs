namespace Actors.Tallying.Privacy;

/// <summary>What a restore keeps and counts of events, tickets and scanners.</summary>
internal static class TallyingRestoreKinds
{
    public static readonly ComparedTable Certificates = new(
        "tally_certificate",
        "certificate",
        $"{CertificateRow.ValueColumns}, code, holder_email, is_self_cancelled, is_transfer_lost"
    );
    public static readonly ComparedTable Readers = ComparedTable.ForState("reader");
    public static readonly ComparedTable Campaigns = ComparedTable.ForState("campaign");
    public static readonly ComparedTable Rules = ComparedTable.ForState("entry-rules");

    private static readonly ComparedTable s_shops = ComparedTable.ForState(ShopState.Name);
    private static readonly ComparedTable s_sessions = new("tally_session", "id", "is_called_off, revision");
    private static readonly ComparedTable s_campaignList = new("tally_campaign_list", "slug");
    private static readonly ComparedTable s_readerList = new("tally_reader_list", "reader");
    private static readonly ComparedTable s_signUps = new("tally_sign_up", "id", "state");
    private static readonly ComparedTable s_ticks = new("tally_tick", "holder_id, day, session_id");
    private static readonly ComparedTable s_pages = new("tally_sign_up_page", "campaign", "settings");
    private static readonly ComparedTable s_lifecycles = new(
        "tally_campaign_lifecycle",
        "campaign",
        "stage, is_archived, postponed_until, archived_at"
    );
    private static readonly ComparedTable s_scans = new("tally_event", "campaign, id", "type")
    {
        Filter = "id > @backupPosition",
    };
    private static readonly ComparedTable s_lostTickets = new(
        "tally_lost_ticket",
        "certificate",
        LostTicketStore.ValueColumns
    );

    public static IReadOnlyList<RestoreKind> Withdrawals { get; } =
    [
        new(
            "revoked-tickets",
            Translatable("revoked, replaced or deleted tickets"),
            [Certificates],
            TicketWithdrawals.KeepRevocationsAsync
        ),
        new("blocked-tickets", Translatable("blocked tickets"), [Certificates], TicketWithdrawals.KeepBlocksAsync),
        new(
            "removed-barcodes",
            Translatable("tickets with a removed barcode"),
            [Certificates],
            TicketWithdrawals.KeepRemovedBarcodesAsync
        )
        {
            IsInferred = true,
        },
        new("ended-readers", Translatable("ended scanners"), [Readers], ReaderWithdrawals.KeepEndsAsync),
        new(
            "restricted-readers",
            Translatable("scanners with fewer rights"),
            [Readers, Campaigns, Rules],
            ReaderWithdrawals.KeepRestrictionsAsync
        )
        {
            IsInferred = true,
        },
        new(
            "restricted-campaigns",
            Translatable("events whose scanners may download less"),
            [Campaigns],
            ReaderWithdrawals.KeepDownloadLimitsAsync
        )
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "archived-campaigns",
            Translatable("archived events"),
            s_lifecycles,
            """
            INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived, archived_at)
            SELECT campaign, 0, TRUE, archived_at FROM replaced.tally_campaign_lifecycle
            WHERE is_archived AND campaign IN (SELECT slug FROM main.tally_campaign_list)
            ON CONFLICT (campaign) DO UPDATE SET is_archived = TRUE, archived_at = excluded.archived_at
            WHERE NOT is_archived
            """
        ),
        RestoreKind.FromSql(
            "postponed-anonymisations",
            Translatable("postponed anonymisations"),
            s_lifecycles,
            """
            INSERT INTO tally_campaign_lifecycle (campaign, stage, is_archived, postponed_until)
            SELECT campaign, 0, FALSE, postponed_until FROM replaced.tally_campaign_lifecycle
            WHERE postponed_until > @now AND campaign IN (SELECT slug FROM main.tally_campaign_list)
            ON CONFLICT (campaign) DO UPDATE SET postponed_until = excluded.postponed_until, anonymise_at = NULL
            WHERE coalesce(postponed_until, 0) < excluded.postponed_until
            """
        ),
        new("called-off-campaigns", Translatable("called-off events"), [Rules], KeepCalledOffEventsAsync),
        new(
            "called-off-tickets",
            Translatable("tickets that return to a called-off session"),
            [Certificates, s_sessions],
            TicketWithdrawals.RevokeInCalledOffSessionsAsync
        ),
        RestoreKind.FromSql(
            "called-off-sessions",
            Translatable("called-off sessions"),
            s_sessions,
            """
            UPDATE tally_session AS own SET is_called_off = TRUE, revision = max(own.revision + 1, other.revision)
            FROM replaced.tally_session other WHERE other.id = own.id AND other.is_called_off AND NOT own.is_called_off
            """
        ),
        new("unpublished-pages", Translatable("unpublished sign-up pages"), [s_pages], KeepUnpublishedPagesAsync)
        {
            IsInferred = true,
        },
        // An erased sign-up is left to the erasure job, which needs its address to find the copies.
        RestoreKind.FromSql(
            "withdrawn-sign-ups",
            Translatable("withdrawn or expired sign-ups"),
            s_signUps,
            $"""
            DELETE FROM tally_sign_up
            WHERE state < {(int)SignUpState.Issuing} AND id NOT IN (SELECT id FROM replaced.tally_sign_up)
              AND campaign || ':' || lower(hex(id)) NOT IN (
                SELECT coalesce(record_id, '') FROM erasure WHERE kind = '{SignUpDataHandler.KindName}')
            """
        ) with
        {
            IsInferred = true,
        },
        new("unticked-dates", Translatable("dates unticked in a register"), [s_ticks], KeepUntickedDatesAsync)
        {
            IsInferred = true,
        },
        PassReminderStore.Table.CreateRestoreKind(
            "sent-pass-reminders",
            Translatable("reminders that were already sent for passes"),
            "later.key IN (SELECT campaign || '/' || lower(hex(certificate)) FROM main.tally_certificate)"
        ),
        new("disconnected-shops", Translatable("disconnected ticket shops"), [s_shops], KeepDisconnectedShopsAsync)
        {
            IsInferred = true,
        },
    ];

    public static IReadOnlyList<RestoreKind> Losses { get; } =
    [
        RestoreKind.FromAdditions("campaigns", Translatable("events"), s_campaignList),
        RestoreKind.FromAdditions("event-sessions", Translatable("sessions of events"), s_sessions),
        new(
            "tickets",
            Translatable("tickets"),
            [Certificates, s_lifecycles, s_lostTickets],
            LostTicketFinder.ListAsync
        ),
        new(
            "replacement-tickets",
            Translatable("tickets among them that replace a revoked one"),
            [Certificates],
            LostTicketFinder.CountReplacementsAsync
        ),
        RestoreKind.FromAdditions(
            "waiting-sign-ups",
            Translatable("entries on waiting lists"),
            s_signUps,
            $"state IN ({(int)SignUpState.Waiting}, {(int)SignUpState.Offered})"
        ),
        RestoreKind.FromAdditions("ticked-dates", Translatable("dates ticked in a register"), s_ticks),
        RestoreKind.FromAdditions("readers", Translatable("scanners"), s_readerList),
        RestoreKind.FromAdditions(
            "scans",
            Translatable("scans"),
            s_scans,
            $"type NOT IN ({(int)TallyEventType.Revoked}, {PassageSql.Amend})"
        ),
    ];

    private static async Task<int> KeepCalledOffEventsAsync(RestoreComparison comparison)
    {
        var known = await comparison.ListAsync<string>("SELECT slug FROM main.tally_campaign_list");
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<EntryRulesHistory>(Rules))
        {
            if (
                pair.Replaced?.GetCurrent().Event is not { IsCalledOff: true } later
                || pair.Restored?.GetCurrent().Event is { IsCalledOff: true }
                || !known.Contains(pair.Id)
            )
            {
                continue;
            }

            var history = pair.Restored
                ?? new(Revision: 0, [EntryRules.CreateDefault(later.TimeZone)], HighestLimit: 1);
            var rules = EntryRulesEditor.Apply(history.GetCurrent(), new EntryRulesChange(CallOff: true));
            var next = EntryRulesEditor.AddVersion(history, rules, comparison.Now);
            await comparison.WriteStateAsync(Rules, pair.Key, next);
            await comparison.ExecuteAsync([CampaignStore.PutDetails(pair.Id, rules, next.Revision)]);
            count++;
        }

        return count;
    }

    private static async Task<int> KeepUntickedDatesAsync(RestoreComparison comparison)
    {
        const string IsUnticked =
            "(holder_id, day, session_id) NOT IN (SELECT holder_id, day, session_id FROM replaced.tally_tick)";
        var campaigns = await comparison.ListAsync<string>(
            $"SELECT DISTINCT campaign FROM tally_tick WHERE {IsUnticked}"
        );
        var count = await comparison.ExecuteAsync($"DELETE FROM tally_tick WHERE {IsUnticked}");
        foreach (var campaign in campaigns)
        {
            await comparison.ExecuteAsync(ArrivalLedger.CountTicks(campaign, Register.AllDays));
        }

        return count;
    }

    private static async Task<int> KeepUnpublishedPagesAsync(RestoreComparison comparison)
    {
        var pages = await comparison.ListAsync<PageRow>(
            """
            SELECT campaign, own.settings, other.settings AS later_settings
            FROM tally_sign_up_page own JOIN replaced.tally_sign_up_page other USING (campaign)
            WHERE own.settings <> other.settings
            """
        );
        var count = 0;
        foreach (var page in pages)
        {
            var settings = ColumnTypes.FromJson<SignUpSettings>(page.Settings);
            var later = comparison.DecodeOrNull(() => ColumnTypes.FromJson<SignUpSettings>(page.LaterSettings));
            var kept = settings with
            {
                IsPublished = settings.IsPublished && later?.IsPublished is not false,
                IsListed = settings.IsListed && later?.IsListed is not false,
                AllowsCertificates = settings.AllowsCertificates && later?.AllowsCertificates is not false,
            };
            if (kept != settings)
            {
                count += await comparison.ExecuteAsync(
                    "UPDATE tally_sign_up_page SET settings = @json, is_listed = @isListed WHERE campaign = @Campaign",
                    new
                    {
                        page.Campaign,
                        json = ColumnTypes.ToJson(kept),
                        isListed = kept.IsPublished && kept.IsListed,
                    }
                );
            }
        }

        return count;
    }

    private static async Task<int> KeepDisconnectedShopsAsync(RestoreComparison comparison)
    {
        var count = 0;
        foreach (var pair in await comparison.ReadStatesAsync<ShopState>(s_shops))
        {
            if (pair.Restored is not { Access: not null } shop)
            {
                continue;
            }

            var keepsDevice = pair.Replaced?.Access?.Token == shop.Access.Token;
            var source = shop.Subscription?.Source;
            if (keepsDevice && (source is null || source == pair.Replaced?.Subscription?.Source))
            {
                continue;
            }

            var next = keepsDevice ? shop : shop with { Access = null, CodeHash = null };
            await comparison.WriteStateAsync(s_shops, pair.Key, next with { Subscription = null });
            await comparison.ExecuteAsync(ShopTicketStore.Unsubscribe(pair.Id));
            count++;
        }

        return count;
    }

    private sealed record PageRow(string Campaign, string Settings, string LaterSettings);
}
