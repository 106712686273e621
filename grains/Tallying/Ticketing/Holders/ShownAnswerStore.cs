namespace Actors.Tallying.Ticketing;

/// <summary>The only way by which sign-up answers reach the desk, scanners and printed lists.</summary>
/// <remarks>
/// An answer is shown if it is disclosed, its question is a shown detail, and the ticket is unrevoked and in the
/// sign-up's booking. Tickets have no copy, so a transfer, an erasure or an undo cannot leave one behind. The cost is
/// that the attendee search does not find answers, because its index would be such a copy.
/// </remarks>
public sealed class ShownAnswerStore(Tables tables, OrganisationProvider organisations)
{
    /// <param name="language">
    /// For the remark on an answer for several people. Scanners share their downloads, and get the organisation's.
    /// </param>
    public async Task<ShownAnswers> ReadAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        ShownDetails details,
        CancellationToken cancellationToken,
        Language? language = null
    )
    {
        language ??= organisations.Current.DefaultLanguage;
        List<Guid> ids = details.IsEmpty ? [] : [.. certificates];
        var rows = ids.Count == 0 ? [] : await ListAsync(campaign, ids, cancellationToken);
        var shown = rows.SelectMany(
            row => Select(row, details, language),
            (row, answer) => (row.Certificate, Answer: answer)
        );
        return new(shown.ToLookup(item => item.Certificate, item => item.Answer));
    }

    /// <summary>Adds the answers to the details of certificates that a reader downloads.</summary>
    public async Task<ImmutableArray<ReaderCertificate>> AddToAsync(
        string campaign,
        ImmutableArray<ReaderCertificate> certificates,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        var booked = certificates.Where(ticket => ticket.BookingId is not null).Select(ticket => ticket.Id);
        var answers = await ReadAsync(campaign, booked, details, cancellationToken);
        return
        [
            .. certificates.Select(ticket =>
                answers.AddTo(ticket.Id, [.. ticket.Details ?? []]) is { IsEmpty: false } all
                    ? ticket with
                    {
                        Details = [.. all],
                    }
                    : ticket
            ),
        ];
    }

    /// <remarks>The concatenation makes the query find its rows by UUID, not by an index on the campaign.</remarks>
    private ValueTask<ImmutableArray<AnswersRow>> ListAsync(
        string campaign,
        List<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<AnswersRow>(
            $"""
            SELECT c.certificate, s.answers, s.disclosed, s.answered_for AS people
            FROM tally_certificate c CROSS JOIN tally_sign_up s
            WHERE c.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND c.campaign || '' = @campaign AND NOT c.revoked
              AND s.campaign = c.campaign AND s.booking = c.booking AND s.disclosed <> '[]'
            """,
            new { campaign, ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) },
            cancellationToken
        );

    private static IEnumerable<TextPair> Select(AnswersRow row, ShownDetails details, Language language)
    {
        var disclosed = ColumnTypes.FromJson<string[]>(row.Disclosed);
        return TextPairColumn
            .Parse(row.Answers)
            .Where(answer => answer.Value.Length > 0 && disclosed.Contains(answer.Key))
            .SelectMany(
                answer => details.Keys.Where(key => ShownDetails.IsKeyOf(answer.Key, key)),
                (answer, key) => new TextPair(key, Describe(answer.Value, row.People, language))
            );
    }

    /// <remarks>The no-break space lets a scanner that groups attendees by a detail leave the remark out.</remarks>
    private static string Describe(string answer, int people, Language language) =>
        people > 1 ? $"{answer}\u00a0({language.L("one answer for a group of {count}", people)})" : answer;

    private sealed record AnswersRow(Guid Certificate, string Answers, string Disclosed, int People);
}
