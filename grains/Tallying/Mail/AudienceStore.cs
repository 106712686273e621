namespace Actors.Tallying.Mail;

/// <summary>Finds the recipients of a message with the filters and the search of the attendee list.</summary>
public sealed class AudienceStore(Tables tables)
{
    private const string KeySql = TicketStore.RecipientKeySql;

    /// <summary>Returns the tickets of an attendee list that may be written to, even without an address.</summary>
    /// <param name="certificate">The certificate to filter by, or null for all.</param>
    public async Task<IReadOnlyList<Addressee>> ListAddresseesAsync(
        string campaign,
        AttendeeFilter filter,
        string? search,
        Guid? certificate,
        CancellationToken cancellationToken
    )
    {
        var (from, where, parameters) = await CreateSqlAsync(campaign, filter, cancellationToken);
        const string AddressColumns = $"c.certificate, coalesce({CertificateRow.RecipientSql}, '') AS address";
        var list = new ListSql(AddressColumns, from, "a.certificate") { Where = where, NameSearchSql = "a.search_key" };
        var rows = await tables.SearchAsync<AddressRow>(list, search, parameters, cancellationToken);
        return
        [
            .. rows.Where(row => certificate is null || row.Certificate == certificate)
                .Select(row => new Addressee(row.Certificate, row.Address)),
        ];
    }

    /// <summary>Counts what <see cref="ListAddresseesAsync"/> returns without a search, in the database.</summary>
    public async Task<AudienceCount> CountAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        var (from, where, parameters) = await CreateSqlAsync(campaign, filter, cancellationToken);
        var isEveryone = filter == new AttendeeFilter(filter.Rules, filter.Now);
        var selected = isEveryone ? TicketStore.WithRecipientSql : $"FROM {from} WHERE {where}";
        var notSelected = isEveryone ? $"(SELECT count(*) {TicketStore.WithoutRecipientSql})" : "0";
        var toJson = tables.IsPostgres ? "json_agg" : "json_group_array";

        // The few addresses that are not plain are returned, because they must be parsed.
        var rows = await tables.ListAsync<CountRow>(
            $"""
            SELECT count(*) + {notSelected} AS tickets, count({KeySql}) AS with_text, count(DISTINCT {KeySql}) AS texts,
              CAST({toJson}({KeySql}) FILTER (
                WHERE {KeySql} IS NOT NULL AND NOT {MailAddresses.IsPlainSql(tables, KeySql)}) AS text) AS unusual
            {selected}
            """,
            parameters,
            cancellationToken
        );
        var unusual = ColumnTypes.FromJsonOrNull<string[]>(rows[0].Unusual) ?? [];
        var parsed = Array.ConvertAll(unusual, Recipients.GetKey);
        var valid = parsed.Where(key => key.Length > 0).Distinct(StringComparer.Ordinal).ToList();
        var plainCount = rows[0].Texts - unusual.Distinct(StringComparer.Ordinal).Count();
        var reached = rows[0].WithText - parsed.Count(key => key.Length == 0);
        return new(reached, plainCount + valid.Count - await CountPlainAmongAsync(valid), rows[0].Tickets - reached);

        // "Ada <ada@example.org>" shares its email with "ada@example.org".
        async Task<int> CountPlainAmongAsync(List<string> keys) =>
            keys.Count == 0
                ? 0
                : await tables.FindAsync<int>(
                    $"""
                    SELECT count(DISTINCT {KeySql}) {selected}
                      AND {KeySql} IN {tables.JsonValuesSql("@keys")}
                      AND {MailAddresses.IsPlainSql(tables, KeySql)}
                    """,
                    new Dictionary<string, object>(parameters, StringComparer.Ordinal)
                    {
                        ["keys"] = ColumnTypes.ToJson(keys),
                    },
                    cancellationToken
                );
    }

    private async Task<(string From, string Where, Dictionary<string, object> Parameters)> CreateSqlAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        var sql = await AttendeeFilterSql.CreateAsync(tables, campaign, filter, cancellationToken);
        sql.Parameters["isForBlocked"] = filter.Status == AttendeeStatuses.Blocked;
        sql.Parameters["isForInside"] = filter.Status == AttendeeStatuses.Inside;
        var mayBeWrittenTo = AttendeeMessageStore.MayBeWrittenToSql("@isForBlocked", "@isForInside");
        return (
            "tally_attendee a CROSS JOIN tally_certificate c",
            $"c.certificate = a.certificate AND {sql.Where} AND {mayBeWrittenTo}",
            sql.Parameters
        );
    }

    private sealed record CountRow(int Tickets, int WithText, int Texts, string? Unusual);

    private sealed record AddressRow(Guid Certificate, string Address);
}

/// <param name="Reached">The tickets that have a valid address.</param>
/// <param name="Addresses">Their different addresses.</param>
public sealed record AudienceCount(int Reached, int Addresses, int WithoutAddress)
{
    public static AudienceCount Of(IReadOnlyList<Addressee> all)
    {
        var reached = all.Select(addressee => addressee.Recipient).Where(key => key.Length > 0).ToList();
        return new(reached.Count, reached.Distinct(StringComparer.Ordinal).Count(), all.Count - reached.Count);
    }
}
