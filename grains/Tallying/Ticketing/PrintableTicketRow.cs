namespace Actors.Tallying.Ticketing;

/// <summary>The columns that make up a <see cref="PrintableTicket"/>.</summary>
internal record PrintableTicketRow : CertificateRow
{
    /// <summary>The columns for a query that aliases <c>tally_certificate</c> as <c>c</c>.</summary>
    public static readonly string PrintableColumns =
        $"{AliasedColumns}, c.code, c.change, {SessionTimesSql.Columns}, "
        + $"EXISTS (SELECT 1 FROM tally_walk_in walk_in WHERE walk_in.certificate = {TicketSql.HolderId("c")}) "
        + "AS is_walk_in, (c.is_from_desk OR EXISTS (SELECT 1 FROM tally_certificate issued "
        + $"WHERE {TicketSql.PrecedesForHolder("issued", "c")} AND issued.is_from_desk)) AS is_from_desk, "
        + $"{DocumentIdSql.Current("c")} AS document_id";

    public required string Code { get; init; }

    public required long Change { get; init; }

    public required bool IsWalkIn { get; init; }

    public required bool IsFromDesk { get; init; }

    public required Guid DocumentId { get; init; }

    public required DateTimeOffset? SessionStart { get; init; }

    public required DateTimeOffset? SessionEnd { get; init; }

    public PrintableTicket ToPrintable() =>
        new(ToCertificate(), ShortCode.Format(Code))
        {
            Change = Change,
            IsWalkIn = IsWalkIn,
            IsFromDesk = IsFromDesk,
            DocumentId = DocumentId,
            SessionTimes = SessionTimesSql.ToWindow(SessionStart, SessionEnd),
        };
}
