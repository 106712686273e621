using Actors.Organisations;

namespace Actors.Storage;

/// <summary>The withdrawals and losses in the platform's tables.</summary>
/// <remarks>Sessions and the links that set a password need none, because no backup contains them.</remarks>
internal static class PlatformRestoreKinds
{
    public static readonly ComparedTable Tokens = new("api_token", "id", "created_at, expires_at, revoked_at");

    private static readonly ComparedTable s_accounts = new(
        "staff_account",
        "id",
        "roles, password_hash, deactivated_at"
    );
    private static readonly ComparedTable s_passkeys = new("staff_passkey", "id");
    private static readonly ComparedTable s_webhooks = new("webhook", "id", "url, events, secret, enabled");
    private static readonly ComparedTable s_periods = new("retention_period", "rule", "days");
    private static readonly ComparedTable s_settings = new("organisation_setting", "name", "version, value");

    private static readonly RestoreKind[] s_withdrawals =
    [
        RestoreKind.FromSql(
            "revoked-tokens",
            Translatable("revoked API keys"),
            Tokens,
            """
            UPDATE api_token AS own SET revoked_at = coalesce(own.revoked_at, other.revoked_at),
              expires_at = coalesce(min(own.expires_at, other.expires_at), own.expires_at, other.expires_at),
              signing_secret = CASE WHEN other.revoked_at IS NULL THEN own.signing_secret END
            FROM replaced.api_token other WHERE other.id = own.id AND own.revoked_at IS NULL
              AND (other.revoked_at IS NOT NULL OR other.expires_at < coalesce(own.expires_at, other.expires_at + 1))
            """
        ),
        RestoreKind.FromSql(
            "deactivated-accounts",
            Translatable("deactivated accounts"),
            s_accounts,
            """
            UPDATE staff_account AS own SET deactivated_at = other.deactivated_at FROM replaced.staff_account other
            WHERE other.id = own.id AND own.deactivated_at IS NULL AND other.deactivated_at IS NOT NULL
            """
        ),
        RestoreKind.FromSql(
            "deleted-accounts",
            Translatable("deleted accounts"),
            s_accounts,
            """
            UPDATE staff_account SET deactivated_at = @now
            WHERE deactivated_at IS NULL AND id NOT IN (SELECT id FROM replaced.staff_account)
            """
        ) with
        {
            IsInferred = true,
        },
        new("removed-roles", Translatable("accounts with fewer roles"), [s_accounts], KeepRemovedRolesAsync)
        {
            IsInferred = true,
        },
        // The old password must stop working, and the new one may be an intruder's. No password matches a hash whose
        // first byte, the format, is 0xFF. NULL would turn the account into an open invitation.
        RestoreKind.FromSql(
            "changed-passwords",
            Translatable("changed passwords, which must be set again"),
            s_accounts,
            """
            UPDATE staff_account AS own SET password_hash = '////' || hex(randomblob(16))
            FROM replaced.staff_account other WHERE other.id = own.id AND other.password_hash <> own.password_hash
            """
        ) with
        {
            IsInferred = true,
        },
        RestoreKind.FromDeletions("removed-passkeys", Translatable("removed passkeys"), s_passkeys),
        RestoreKind.FromDeletions(
            "deleted-webhooks",
            Translatable("deleted webhooks"),
            s_webhooks,
            """
            DELETE FROM webhook_cursor WHERE hook NOT IN (SELECT id FROM webhook);
            DELETE FROM webhook_delivery WHERE hook NOT IN (SELECT id FROM webhook)
            """
        ),
        RestoreKind.FromSql(
            "disabled-webhooks",
            Translatable("webhooks that were switched off"),
            s_webhooks,
            """
            UPDATE webhook SET enabled = FALSE
            WHERE enabled AND id IN (SELECT id FROM replaced.webhook WHERE NOT enabled)
            """
        ),
        new(
            "changed-webhooks",
            Translatable("changed webhooks, which are now switched off"),
            [s_webhooks],
            DisableChangedWebhooksAsync
        )
        {
            IsInferred = true,
        },
        RestoreKind.FromSql(
            "disabled-modules",
            Translatable("modules that were switched off"),
            s_settings,
            """
            INSERT OR IGNORE INTO organisation_setting (name, version, value)
            SELECT name, version, x'01' FROM replaced.organisation_setting WHERE name LIKE 'disabled-%'
            """
        ),
        RestoreKind.FromSql(
            "removed-mail-servers",
            Translatable("removed mail servers"),
            s_settings,
            """
            DELETE FROM organisation_setting
            WHERE name = 'mail-server' AND name NOT IN (SELECT name FROM replaced.organisation_setting)
            """
        ) with
        {
            IsInferred = true,
        },
        new(
            "removed-embedding-sites",
            Translatable("websites that may no longer embed forms"),
            [s_settings],
            KeepRemovedSitesAsync
        )
        {
            IsInferred = true,
        },
        // A shorter period deletes data, which may be the reason for the restore.
        new("longer-periods", Translatable("longer retention periods"), [s_periods], KeepLongerPeriodsAsync),
    ];

    private static readonly RestoreKind[] s_losses =
    [
        RestoreKind.FromAdditions("tokens", Translatable("API keys"), Tokens, "revoked_at IS NULL"),
        RestoreKind.FromAdditions("accounts", Translatable("staff accounts"), s_accounts, "deactivated_at IS NULL"),
    ];

    public static IReadOnlyList<RestoreKind> ListWithdrawals(IEnumerable<ModuleSchema> modules) =>
        [.. s_withdrawals, .. modules.SelectMany(module => module.Withdrawals)];

    public static IReadOnlyList<RestoreKind> ListLosses(IEnumerable<ModuleSchema> modules) =>
        [.. modules.SelectMany(module => module.Losses), .. s_losses];

    private static async Task<int> KeepRemovedRolesAsync(RestoreComparison comparison)
    {
        var accounts = await comparison.ListAsync<RolesRow>(
            """
            SELECT id, own.roles, own.former_roles, other.roles AS later_roles
            FROM staff_account own JOIN replaced.staff_account other USING (id) WHERE own.roles <> other.roles
            """
        );
        var count = 0;
        foreach (var account in accounts)
        {
            var roles = ColumnTypes.FromJson<RoleAssignment[]>(account.Roles);
            var later = comparison.DecodeOrNull(() => ColumnTypes.FromJson<RoleAssignment[]>(account.LaterRoles));
            RoleAssignment[] kept = [.. roles.SelectMany(role => Restrict(role, later ?? roles))];
            if (!kept.SequenceEqual(roles))
            {
                var former = ColumnTypes.FromJson<string[]>(account.FormerRoles);
                count += await comparison.ExecuteAsync(
                    """
                    UPDATE staff_account SET roles = @roles, former_roles = @former, is_admin = @isAdmin, admin_until = @until
                    WHERE id = @Id
                    """,
                    new
                    {
                        account.Id,
                        roles = ColumnTypes.ToJson(kept),
                        former = ColumnTypes.ToJson(StaffAccount.ListFormerRoles(former, roles, kept)),
                        isAdmin = StaffAccountStore.HasPermanentAdminRole(kept),
                        until = StaffAccountStore.GetAdminRoleEnd(kept),
                    }
                );
            }
        }

        return count;
    }

    /// <summary>Returns the parts of a role that the later roles cover. The admin role covers all.</summary>
    private static List<RoleAssignment> Restrict(RoleAssignment role, RoleAssignment[] later)
    {
        List<RoleAssignment> parts = [];
        foreach (var other in later.Where(other => other.Role == role.Role || other.Role is StaffAccount.AdminRole))
        {
            var campaigns = (role.Campaigns.Count, other.Campaigns.Count) switch
            {
                (_, 0) => role.Campaigns,
                (0, _) => other.Campaigns,
                _ => [.. role.Campaigns.Intersect(other.Campaigns)],
            };
            var expiresAt = new[] { role.ExpiresAt, other.ExpiresAt }.Min();
            if (campaigns.Count == role.Campaigns.Count && expiresAt == role.ExpiresAt)
            {
                return [role];
            }

            // An empty list stands for all campaigns, so it must not result from an intersection.
            if (campaigns.Count > 0 || role.Campaigns.Count == 0)
            {
                parts.Add(new(role.Role, campaigns, expiresAt));
            }
        }

        return parts;
    }

    /// <summary>The backup's address, secret or events were withdrawn, and the new ones may be an intruder's.</summary>
    private static async Task<int> DisableChangedWebhooksAsync(RestoreComparison comparison)
    {
        var hooks = await comparison.ListAsync<WebhookRow>(
            """
            SELECT id, own.url, own.events, own.secret,
              other.url AS later_url, other.events AS later_events, other.secret AS later_secret
            FROM webhook own JOIN replaced.webhook other USING (id) WHERE own.enabled
            """
        );
        var changed = hooks.Where(hook =>
            hook.Events.Split(' ').Except(hook.LaterEvents.Split(' ')).Any()
            || comparison.HasSecretChanged(SecretColumns.WebhookUrl, hook.Url, hook.LaterUrl)
            || comparison.HasSecretChanged(SecretColumns.WebhookSecret, hook.Secret, hook.LaterSecret)
        );
        return await comparison.ExecuteAsync(
            "UPDATE webhook SET enabled = FALSE WHERE id = @Id",
            changed.Select(hook => new { hook.Id }).ToList()
        );
    }

    private static async Task<int> KeepRemovedSitesAsync(RestoreComparison comparison)
    {
        const string IsProfile = $"name = '{OrganisationStore.DetailsRow}'";
        if (await ReadAsync("main") is not { EmbeddingSites: { } sites } details)
        {
            return 0;
        }

        var allowed = sites.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var kept = allowed.Intersect((await ReadAsync("replaced"))?.EmbeddingSites?.Split(' ') ?? []).ToList();
        if (kept.Count < allowed.Length)
        {
            var changed = details with { EmbeddingSites = string.Join(' ', kept) };
            await comparison.ExecuteAsync(
                $"UPDATE organisation_setting SET value = @value, version = hex(randomblob(16)) WHERE {IsProfile}",
                new { value = JsonSerializer.SerializeToUtf8Bytes(changed.Normalize()) }
            );
        }

        return allowed.Length - kept.Count;

        async Task<OrganisationDetails?> ReadAsync(string database) =>
            await comparison.ListAsync<byte[]>($"SELECT value FROM {database}.organisation_setting WHERE {IsProfile}")
                is [var json]
                ? JsonSerializer.Deserialize<OrganisationDetails>(json)
                : null;
    }

    private static async Task<int> KeepLongerPeriodsAsync(RestoreComparison comparison)
    {
        var restored = await ReadPeriodsAsync(comparison, "main");
        var replaced = await ReadPeriodsAsync(comparison, "replaced");
        var longer = replaced.Where(period => restored.TryGetValue(period.Key, out var old) && period.Value > old);
        return await comparison.ExecuteAsync(
            "INSERT OR REPLACE INTO retention_period (rule, days) VALUES (@Rule, @Days)",
            longer.Select(period => new PeriodRow(period.Key, period.Value.Days)).ToList()
        );
    }

    private static async Task<Dictionary<string, TimeSpan>> ReadPeriodsAsync(
        RestoreComparison comparison,
        string database
    )
    {
        var periods = new Dictionary<string, TimeSpan>(comparison.DefaultPeriods, StringComparer.Ordinal);
        foreach (
            var row in await comparison.ListAsync<PeriodRow>($"SELECT rule, days FROM {database}.retention_period")
        )
        {
            periods[row.Rule] = TimeSpan.FromDays(row.Days);
        }

        return periods;
    }

    private sealed record RolesRow(string Id, string Roles, string FormerRoles, string LaterRoles);

    private sealed record PeriodRow(string Rule, int Days);

    private sealed record WebhookRow(
        string Id,
        string Url,
        string Events,
        string Secret,
        string LaterUrl,
        string LaterEvents,
        string LaterSecret
    );
}
