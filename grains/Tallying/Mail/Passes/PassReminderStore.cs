using System.Runtime.CompilerServices;
using Actors.Privacy;

namespace Actors.Tallying.Mail;

/// <summary>Stores the reminders of passes. Each event has its own setting.</summary>
/// <remarks>A reminder is the holder's, so a replacement keeps it, and a transfer starts without one.</remarks>
public sealed class PassReminderStore(Tables tables) : IMailHistory
{
    private const string SelectAddressesSql =
        "SELECT r.key, r.address FROM tally_pass_reminder r WHERE r.address IS NOT NULL";

    internal static ExpiryReminderTable Table { get; } =
        new("tally_pass_reminder", "tally_pass_reminder_setting", mailIdPrefix: "pass-reminder-");

    public ExpiryReminderStore For(string campaign) => new(tables, Table, campaign, keyPrefix: $"{campaign}/");

    /// <summary>Returns the reminders that were queued for a ticket's holder, oldest first.</summary>
    internal ValueTask<ImmutableArray<ExpiryReminder>> ListHistoryAsync(
        CertificateInfo ticket,
        CancellationToken cancellationToken
    ) => For(ticket.Campaign).ListHistoryAsync(GetKey(ticket.Campaign, ticket.HolderId), cancellationToken);

    /// <remarks>An address here can be a buyer's, or one that the ticket no longer has.</remarks>
    public async IAsyncEnumerable<RecordedMail> ReadAsync(
        TextFilter filter,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<AddressRow>(
            $"""
            {SelectAddressesSql} AND {MailAddresses.KeyPassesSql(tables, "@filter", "r.address")}
              AND NOT EXISTS (SELECT 1 FROM mail q WHERE q.id = r.mail_id)
            """,
            new { filter = filter.Parameter },
            cancellationToken
        );
        foreach (var row in rows)
        {
            yield return new(MailAddresses.GetKey(row.Address));
        }
    }

    public async Task EraseAsync(IReadOnlySet<string> addresses, CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<AddressRow>(SelectAddressesSql, parameters: null, cancellationToken);
        var drops = rows.Where(row => addresses.Contains(MailAddresses.GetKey(row.Address)))
            .Select(row => new SqlStatement(Table.Drop("r.key = @Key AND r.address = @Address"), row));
        await tables.WriteAsync(drops, cancellationToken);
    }

    internal static string GetKey(string campaign, Guid holder) => $"{campaign}/{holder:N}";

    internal static (string Campaign, Guid Holder) ParseKey(string key)
    {
        var parts = key.Split('/');
        return (parts[0], Guid.ParseExact(parts[1], "N"));
    }

    /// <summary>Deletes a holder's reminders with their emails.</summary>
    internal static SqlStatement[] EraseHolder(string campaign, Guid holder)
    {
        var key = GetKey(campaign, holder);
        return
        [
            new("DELETE FROM tally_pass_reminder WHERE key = @key", new { key }),
            MailStatements.DeleteByPrefix(Table.GetMailIdPrefix(key)),
        ];
    }

    /// <summary>Deletes a campaign's setting, and the next batch of its reminders and their emails.</summary>
    internal static SqlStatement[] EraseBatch(string campaign, int limit) =>
        [
            new(
                """
                DELETE FROM tally_pass_reminder_setting WHERE name = @campaign;
                DELETE FROM tally_pass_reminder WHERE key IN (
                  SELECT key FROM tally_pass_reminder WHERE key BETWEEN @first AND @last LIMIT @limit)
                """,
                new
                {
                    campaign,
                    first = GetKey(campaign, Guid.Empty),
                    last = GetKey(campaign, Guid.AllBitsSet),
                    limit,
                }
            ),
            MailStatements.DeleteByPrefix(Table.GetMailIdPrefix(campaign), limit: limit),
        ];

    /// <summary>Returns the campaigns whose reminders have been set up, whether they are on or off.</summary>
    internal ValueTask<ImmutableArray<LastRun>> ListLastRunsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<LastRun>(
            "SELECT name AS campaign, last_run AS day_number FROM tally_pass_reminder_setting",
            parameters: null,
            cancellationToken
        );

    internal async Task SaveLastRunAsync(string campaign, DateOnly day, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_pass_reminder_setting SET last_run = @dayNumber WHERE name = @campaign",
            new { campaign, dayNumber = day.DayNumber },
            cancellationToken
        );

    /// <summary>Saves the settings. Reminders that are switched on do not make up for the run before that.</summary>
    internal async Task SaveSettingsAsync(
        string campaign,
        ExpiryReminderSettings settings,
        DateOnly lastRunDay,
        CancellationToken cancellationToken
    )
    {
        await tables.WriteAsync(
            """
            INSERT INTO tally_pass_reminder_setting AS s (name, is_enabled, instructions, last_run)
              VALUES (@campaign, FALSE, '', @dayNumber)
              ON CONFLICT (name) DO UPDATE SET last_run = excluded.last_run WHERE NOT s.is_enabled
            """,
            new { campaign, dayNumber = lastRunDay.DayNumber },
            cancellationToken
        );
        await For(campaign).SaveSettingsAsync(settings, cancellationToken);
    }

    /// <summary>Returns what an email says of a campaign, or null if it is archived, anonymised or deleted.</summary>
    internal ValueTask<OpenEvent?> FindOpenEventAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<OpenEvent>(
            $"""
            SELECT l.name, (SELECT t.language FROM tally_letter t WHERE t.campaign = l.slug) AS language
            FROM tally_campaign_list l WHERE l.slug = @campaign AND NOT EXISTS (
              SELECT 1 FROM tally_campaign_lifecycle f
              WHERE f.campaign = l.slug AND (f.is_archived OR f.stage <> {(int)CampaignStage.Open}))
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns the valid passes with an address that have not expired, and expire soon on a day.</summary>
    internal ValueTask<ImmutableArray<CertificateInfo>> ListExpiringAsync(
        string campaign,
        EntryRules rules,
        DateTimeOffset now,
        DateOnly day,
        CancellationToken cancellationToken
    )
    {
        var parameters = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["never"] = ColumnTypes.ToTicks(DateTimeOffset.MaxValue),
        };
        var expiry = new PassExpirySql(rules, "c.ticket_type", "coalesce(c.validity_end, @never)", parameters);
        return tables.ListAsync(
            $"SELECT {CertificateRow.AliasedColumns} {TicketStore.WithRecipientSql} AND {expiry.ExpiresSoon(now, day)}",
            parameters,
            (CertificateRow row) => row.ToCertificate(),
            cancellationToken
        );
    }

    /// <summary>Returns the tickets that are not cards whose entries are used up.</summary>
    internal async Task<IEnumerable<CertificateInfo>> ExceptUsedUpAsync(
        IReadOnlyList<CertificateInfo> tickets,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        var standings = await new PassStandingReader(tables, rules).ReadAsync(
            tickets.Select(ticket => (ticket.Id, ticket.Type)),
            cancellationToken
        );
        return tickets.Where(ticket => standings.GetValueOrDefault(ticket.Id) is not { EntriesLeft: 0 });
    }

    /// <param name="DayNumber">The day of the last daily run, as <see cref="DateOnly.DayNumber"/>.</param>
    internal sealed record LastRun(string Campaign, int DayNumber);

    /// <param name="Language">The language of its ticket email, or null.</param>
    internal sealed record OpenEvent(string Name, string? Language);

    private sealed record AddressRow(string Key, string Address);
}
