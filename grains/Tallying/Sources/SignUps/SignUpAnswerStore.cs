using System.Runtime.CompilerServices;

namespace Actors.Tallying.Sources;

/// <summary>Stores changed answers, and which answers are disclosed to the desk and scanners.</summary>
/// <remarks>Each change marks its sign-up for <see cref="SignUpAnswerPublisher"/> in the same statement.</remarks>
public sealed class SignUpAnswerStore(Tables tables, SignUpWriter writer)
{
    private const int RowsPerRead = 500;
    private const string SelectUnpublishedSql = """
        SELECT id, campaign, booking, unpublished_change AS change FROM tally_sign_up
        WHERE unpublished_change IS NOT NULL
        """;

    /// <summary>Counts, for each question, the forms with an answer that the desk and scanners do not get.</summary>
    public async Task<Dictionary<string, int>> CountPrivateAsync(
        string campaign,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        HashSet<(Guid Form, string Question)> found = [];
        await foreach (var page in ReadPagesAsync(campaign, cancellationToken))
        {
            foreach (var row in page)
            {
                var shown = row.ListDisclosed().Where(details.IncludesQuestion);
                found.UnionWith(row.ListAnswered().Except(shown).Select(question => (row.FormId, question)));
            }
        }

        return found.CountBy(answer => answer.Question).ToDictionary();
    }

    /// <summary>Saves a sign-up's answers for all sessions of its form.</summary>
    internal Task SaveAsync(SignUp signUp, CancellationToken cancellationToken)
    {
        var ofForm = new SqlStatement(
            $"SELECT s.id FROM tally_sign_up s WHERE {SignUpStore.IsOfFormSql}",
            new { campaign = signUp.Campaign, id = signUp.FormId }
        );
        return writer.SaveAnswersAsync(ofForm, signUp.Answers, signUp.Disclosed, cancellationToken);
    }

    /// <inheritdoc cref="ISignUpGrain.DiscloseAnswersAsync"/>
    internal async Task DiscloseAsync(string campaign, string question, CancellationToken cancellationToken)
    {
        await foreach (var page in ReadPagesAsync(campaign, cancellationToken))
        {
            var rows = page.Where(row => row.ListAnswered().Except(row.ListDisclosed()).Contains(question))
                .Select(row => new DisclosureRow(
                    row.Id,
                    row.Answers,
                    ColumnTypes.ToJson(row.ListDisclosed().Add(question))
                ))
                .ToList();
            if (rows.Count > 0)
            {
                await writer.SaveDisclosuresAsync(rows, cancellationToken);
            }
        }
    }

    /// <summary>Makes all answers of a sign-up private. Returns the change to publish, if there is one.</summary>
    internal async Task<AnswerChange?> MakePrivateAsync(Guid id, CancellationToken cancellationToken)
    {
        await writer.ClearDisclosureAsync(id, cancellationToken);
        return await tables.FindAsync<AnswerChange>(
            $"{SelectUnpublishedSql} AND id = @id",
            new { id },
            cancellationToken
        );
    }

    internal ValueTask<ImmutableArray<AnswerChange>> ListUnpublishedAsync(
        string campaign,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<AnswerChange>(
            $"{SelectUnpublishedSql} AND campaign = @campaign LIMIT @limit",
            new { campaign, limit },
            cancellationToken
        );

    /// <inheritdoc cref="SignUpWriter.MarkPublishedAsync"/>
    internal Task MarkPublishedAsync(AnswerChange change, CancellationToken cancellationToken) =>
        writer.MarkPublishedAsync(change.Id, change.Change, cancellationToken);

    private async IAsyncEnumerable<ImmutableArray<AnswersRow>> ReadPagesAsync(
        string campaign,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        ImmutableArray<AnswersRow> page = [];
        do
        {
            page = await tables.ListAsync<AnswersRow>(
                $"""
                SELECT id, coalesce(form_id, id) AS form_id, booking, answers, disclosed FROM tally_sign_up
                WHERE campaign = @campaign AND booking > @after AND answers <> '[]' ORDER BY booking LIMIT {RowsPerRead}
                """,
                new { campaign, after = page.LastOrDefault()?.Booking ?? Guid.Empty },
                cancellationToken
            );
            yield return page;

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        } while (page.Length == RowsPerRead);
    }

    private sealed record AnswersRow(Guid Id, Guid FormId, Guid Booking, string Answers, string Disclosed)
    {
        public IEnumerable<string> ListAnswered() =>
            TextPairColumn.Parse(Answers).Where(answer => answer.Value.Length > 0).Select(answer => answer.Key);

        public ImmutableArray<string> ListDisclosed() => ColumnTypes.FromJson<ImmutableArray<string>>(Disclosed);
    }
}
