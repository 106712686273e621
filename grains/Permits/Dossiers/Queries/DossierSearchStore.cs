using Actors.Privacy;

namespace Actors.Permits;

/// <summary>Finds dossiers in any state for staff. <see cref="DossierStore"/> writes them.</summary>
/// <remarks>The figures of the overview link to these lists, so both must count the same dossiers.</remarks>
public sealed class DossierSearchStore(Tables tables, WithheldRecords withheld)
{
    private const string SubmissionSql = "coalesce(initiated_at, received_at)";

    /// <summary>
    /// The first column of the index. It has no NULL, which the two databases would sort differently.
    /// </summary>
    private const string SubmissionOrderSql = "coalesce(initiated_at, received_at, 0)";

    /// <summary>
    /// A dossier that was reopened later was not pending while its first decision stood. A sample has no facts.
    /// </summary>
    private const string WasInBacklogSql = $"""
        coalesce((SELECT sum(f.amount) FROM fact f WHERE f.source = '{FigureRules.SourcePrefix}' || permit_case.key
          AND f.measure = '{PermitMeasures.Backlog}' AND f.day <= @pendingOn), 1) > 0
        """;

    private static readonly string s_isDecidedSql = $"state >= {(int)DossierState.Closed} AND processed_at IS NOT NULL";
    private static readonly string s_isPendingSql = $"""
        {SubmissionSql} < @pendingAt AND (state IN ({(int)DossierState.Initiated}, {(int)DossierState.Received})
          OR ({s_isDecidedSql} AND processed_at >= @pendingAt))
        """;

    /// <summary>
    /// Searches by number or name. The default order is newest first, except that a backlog starts with its oldest.
    /// </summary>
    public async Task<ListPage<Dossier>> SearchAsync(
        DossierSearch search,
        ListQuery query,
        WorkCalendar calendar,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql("key", "permit_case", GetOrderSql(search))
        {
            Where = string.Join(" AND ", ListConditions(search)),
            NameSearchSql = "name_key",
            TextSearchSql = "key",
            Sorts =
            {
                ["id"] = "key",
                ["lastName"] = "name_key",
                ["submittedAt"] = SubmissionSql,
                ["decidedAt"] = $"CASE WHEN {s_isDecidedSql} THEN processed_at END",
            },
        };
        var parameters = new
        {
            group = ColumnText.Truncate(search.Group ?? ""),
            from = search.From is { } from ? calendar.GetStartOfDay(from) : now,
            until = search.To is { } to ? calendar.GetStartOfDay(to.AddDays(1)) : now,
            pendingAt = search.On is { } on ? calendar.GetStartOfDay(on.AddDays(1)) : now,
            pendingOn = search.On?.DayNumber ?? 0,
        };

        query = TypedPermitNumber.RemoveLabel(query);
        var keys = await tables.PageAsync<string>(list, query, parameters, cancellationToken);
        var dossiers = await FindAsync(keys.Items, cancellationToken);
        return new([.. keys.Items.Select(key => dossiers.GetValueOrDefault(key)).OfType<Dossier>()], keys.Total);
    }

    /// <summary>Returns the dossiers of one page of a list, by key.</summary>
    public async Task<IReadOnlyDictionary<string, Dossier>> FindAsync(
        IEnumerable<string> keys,
        CancellationToken cancellationToken
    )
    {
        var records = await tables.ListAsync<byte[]>(
            $"SELECT record FROM permit_case WHERE key IN {tables.JsonValuesSql("@keys")}",
            new { keys = ColumnTypes.ToJson(keys) },
            cancellationToken
        );
        return records
            .Select(record => DossierCodec.DecodeOrNull<DossierStore.Document>(record)?.Case)
            .OfType<Dossier>()
            .Where(dossier => !withheld.Contains(DossierErasureKinds.Dossier, dossier.Key))
            .ToDictionary(dossier => dossier.Key);
    }

    private static string GetOrderSql(DossierSearch search) =>
        search switch
        {
            // Few dossiers are to correct, and this is the order of their index.
            { ToCorrect: true } => "key",
            { IsByDecision: true } => "processed_at DESC, key DESC",
            { Show: DossierSelection.Pending } => $"{SubmissionOrderSql}, key",
            _ => $"{SubmissionOrderSql} DESC, key DESC",
        };

    private static IEnumerable<string> ListConditions(DossierSearch search)
    {
        var time = search.IsByDecision ? "processed_at" : SubmissionSql;
        string?[] conditions =
        [
            // Only the keys of dossiers have a hyphen.
            "key LIKE '%-%'",
            search.Group is null ? null : "group_id = @group",
            search.From is null ? null : $"{time} >= @from",
            search.To is null ? null : $"{time} < @until",
            search.ToCorrect ? "faults IS NOT NULL" : null,
            search.Show switch
            {
                DossierSelection.Submitted => $"{SubmissionSql} IS NOT NULL",
                DossierSelection.Pending when search.On is not null => $"{s_isPendingSql} AND {WasInBacklogSql}",
                DossierSelection.Pending => s_isPendingSql,
                DossierSelection.Decided => s_isDecidedSql,
                DossierSelection.Accepted => IsDecidedAs(DossierState.Closed),
                DossierSelection.Refused => IsDecidedAs(DossierState.Refused),
                DossierSelection.Dismissed => IsDecidedAs(DossierState.WithoutContinuation),
                _ => null,
            },
        ];
        return conditions.OfType<string>();

        static string IsDecidedAs(DossierState state) => $"state = {(int)state} AND processed_at IS NOT NULL";
    }
}
