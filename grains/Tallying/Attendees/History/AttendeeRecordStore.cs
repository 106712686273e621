using System.Runtime.CompilerServices;
using Actors.Privacy;

namespace Actors.Tallying.Attendees;

/// <summary>Finds and reads attendees in all campaigns, for data-subject requests.</summary>
/// <remarks>
/// It reads the certificates and not the attendee list, which lags behind and lacks replaced certificates and long
/// values.
/// </remarks>
public sealed class AttendeeRecordStore(Tables tables)
{
    private const int RowsPerRead = 1_000;

    /// <summary>The only searched values that <c>before_import</c> does not hold as text.</summary>
    private static readonly string s_scopeNames = string.Join(' ', SessionScopes.Choices.Select(SessionScopes.Format));

    /// <summary>Returns the UUIDs of the certificates that match. One that changes meanwhile can be repeated.</summary>
    /// <remarks>A buyer's request must not export or revoke the tickets of the buyer's guests.</remarks>
    public async IAsyncEnumerable<Guid> SearchAsync(
        PersonMatch match,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // With very many addresses, it is cheaper to test every certificate than to pass their list for each page.
        var addressed = await ListAddressedAsync(match, cancellationToken);
        var isFiltered = addressed.Length < RowsPerRead;
        var filter = (isFiltered ? match.CreateFilter() : TextFilter.None).Parameter;
        var ids = ColumnTypes.ToJson(addressed.Select(wanted => new { wanted }));
        var mayMatch = TextFilter.ToSql(
            tables,
            "@filter",
            "c.data",
            "c.metadata",
            "c.note",
            "c.before_import || @scopes"
        );
        var campaign = "";
        var change = 0L;
        while (true)
        {
            var page = await tables.ListAsync<SearchRow>(
                $"""
                SELECT c.campaign, c.change, c.certificate, c.before_import, c.data, c.metadata, c.note,
                  (SELECT m.address FROM tally_outbox m WHERE {OutboxSql.IsOwnTicketMail}
                    AND lower(m.address) <> lower(coalesce(c.buyer_email, ''))
                    AND (c.booking IS NULL OR c.holder_email IS NOT NULL)) AS address
                FROM tally_certificate c WHERE (c.campaign, c.change) > (@campaign, @change)
                  AND ({mayMatch} OR c.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}))
                ORDER BY c.campaign, c.change LIMIT {RowsPerRead}
                """,
                new
                {
                    campaign,
                    change,
                    filter,
                    ids,
                    scopes = s_scopeNames,
                },
                cancellationToken
            );
            foreach (var row in page.Where(candidate => match.IsMatch(candidate.GetValues())))
            {
                yield return row.Certificate;
            }

            if (page.Length < RowsPerRead)
            {
                yield break;
            }

            campaign = page[^1].Campaign;
            change = page[^1].Change;

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        }
    }

    /// <summary>
    /// Returns a certificate with the earlier and later ones of the same holder, oldest first. A transfer starts a new
    /// chain. The result is empty if the certificate does not exist.
    /// </summary>
    public async Task<ImmutableArray<AttendeeTicket>> ReadChainAsync(
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        var holderId =
            $"(SELECT {TicketSql.HolderId("own")} FROM tally_certificate own WHERE own.certificate = @certificate)";
        const string FromMail = $"FROM tally_outbox m WHERE {OutboxSql.IsOwnTicketMail}";
        return await tables.ListAsync<AttendeeTicket>(
            $"""
            SELECT {CertificateRow.Columns}, change, before_import,
              coalesce((SELECT l.name FROM tally_campaign_list l WHERE l.slug = c.campaign), campaign) AS campaign_name,
              (SELECT m.address {FromMail}) AS mail_address,
              (SELECT coalesce(m.confirmed_language, m.language) {FromMail}) AS mail_language,
              (SELECT CAST(m.state AS integer) {FromMail}) AS mail_status, (SELECT m.error {FromMail}) AS mail_error,
              {TicketSql.IsTransferred("c")} AS is_transferred
            FROM tally_certificate c
            WHERE {TicketSql.BelongsTo("c", TicketSql.TicketIdOf("@certificate"))}
              AND {TicketSql.HolderId("c")} = {holderId}
            ORDER BY {TicketSql.Ordinal("c")}
            """,
            new { certificate },
            cancellationToken
        );
    }

    /// <summary>Returns the messages that were written to the holder of some certificates, oldest first.</summary>
    internal ValueTask<ImmutableArray<ReceivedMessage>> ListMessagesAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ReceivedMessage>(
            $"""
            SELECT l.created_at, l.subject, m.address, m.state = {(int)OutboxState.Sent} AS is_sent, m.error
            FROM tally_outbox m JOIN tally_message l ON l.id = m.message
            WHERE m.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
            ORDER BY l.created_at
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Returns up to a page of the certificates whose email's address may supply a word.</summary>
    private ValueTask<ImmutableArray<Guid>> ListAddressedAsync(
        PersonMatch match,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            $"""
            SELECT m.certificate FROM tally_outbox m
            WHERE {TextFilter.ToSql(tables, "@words", "m.address")}
              AND ({TextFilter.ToSql(tables, "@identifiers", "m.address")}
                OR NOT {MailAddresses.IsPlainSql(tables, "m.address")})
            LIMIT {RowsPerRead}
            """,
            new { words = match.CreateWordFilter().Parameter, identifiers = match.CreateAddressFilter().Parameter },
            cancellationToken
        );

    private sealed record SearchRow(
        string Campaign,
        long Change,
        Guid Certificate,
        string Data,
        string Metadata,
        string? BeforeImport,
        string? Note,
        string? Address
    )
    {
        public string[] GetValues() =>
            [
                .. ParseValues(Data),
                .. ParseValues(Metadata),
                .. TicketBeforeImport.ParseFields(BeforeImport).Select(pair => pair.Value),
                Note ?? "",
                Address ?? "",
            ];

        private static string[] ParseValues(string json)
        {
            try
            {
                return [.. TextPairColumn.Parse(json).Select(pair => pair.Value)];
            }
            catch (JsonException)
            {
                // One corrupt certificate must not make every search fail.
                return [];
            }
        }
    }
}
