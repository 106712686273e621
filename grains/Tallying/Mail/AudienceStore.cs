namespace Actors.Tallying.Mail;

/// <summary>Finds the recipients of a message with the filters and the search of the attendee list.</summary>
public sealed class AudienceStore(Tables tables)
{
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
        var sql = new AttendeeFilterSql(tables, campaign, filter);
        sql.Parameters["isForBlocked"] = filter.Status == AttendeeStatuses.Blocked;
        sql.Parameters["isForInside"] = filter.Status == AttendeeStatuses.Inside;
        var mayBeWrittenTo = AttendeeMessageStore.MayBeWrittenToSql("@isForBlocked", "@isForInside");
        const string AddressColumns = $"c.certificate, coalesce({CertificateRow.RecipientSql}, '') AS address";
        var list = new ListSql(AddressColumns, "tally_attendee a CROSS JOIN tally_certificate c", "a.certificate")
        {
            Where = $"c.certificate = a.certificate AND {sql.Where} AND {mayBeWrittenTo}",
            NameSearchSql = "a.search_key",
        };
        var rows = await tables.SearchAsync<AddressRow>(list, search, sql.Parameters, cancellationToken);
        return
        [
            .. rows.Where(row => certificate is null || row.Certificate == certificate)
                .Select(row => new Addressee(row.Certificate, row.Address)),
        ];
    }

    private sealed record AddressRow(Guid Certificate, string Address);
}
