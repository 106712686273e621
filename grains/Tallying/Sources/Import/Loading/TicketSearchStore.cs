using System.Text.Encodings.Web;

namespace Actors.Tallying.Sources;

/// <summary>Searches and counts tickets in the database, so that an import need not load them.</summary>
/// <remarks>A search may return too many tickets, because the planner decides. It must never return too few.</remarks>
public sealed class TicketSearchStore(Tables tables)
{
    private const int KeyMatchesPerRead = 100;
    private const string IsValidSql = "NOT c.revoked AND NOT c.erased";

    private const string HasNoKeySql = """
        c.barcodes IS NULL AND NOT EXISTS (
          SELECT 1 FROM tally_attendee n WHERE n.certificate = c.certificate AND n.reference IS NOT NULL)
        """;

    /// <summary>With a row in <c>tally_walk_in</c>, the SQL form of <see cref="TicketIndex.WalkIns"/>.</summary>
    private static readonly string s_isUnlinkedSql = $"""
        {HasNoKeySql} AND c.import_baseline IS NULL AND NOT EXISTS (SELECT 1 FROM tally_certificate earlier
          WHERE {TicketSql.Precedes("earlier", "c")} AND earlier.import_baseline IS NOT NULL AND NOT earlier.erased)
        """;

    private static readonly string s_isWalkInSql = $"""
        (EXISTS (SELECT 1 FROM tally_walk_in w WHERE w.certificate = {TicketSql.TicketId("c")}) AND {s_isUnlinkedSql})
        """;

    internal ValueTask<ImmutableArray<Guid>> ListAllAsync(TicketScope scope, CancellationToken cancellationToken) =>
        tables.ListAsync<Guid>(
            $"SELECT c.certificate FROM tally_certificate c WHERE {scope.CertificatesSql}",
            scope.CreateParameters(),
            cancellationToken
        );

    /// <summary>Returns the valid tickets that a sample asks for, beginning with the least recently changed.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListFirstAsync(
        TicketScope scope,
        TicketSample sample,
        CancellationToken cancellationToken
    )
    {
        // A replacement can inherit a baseline.
        const string IsImportedSql = "NOT c.blocked AND (c.import_baseline IS NOT NULL OR c.ticket_id IS NOT NULL)";
        var parameters = scope.CreateParameters();
        parameters["limit"] = sample.Count;
        return tables.ListAsync<Guid>(
            $"""
            SELECT c.certificate FROM tally_certificate c
            WHERE {scope.CertificatesSql} AND {IsValidSql} AND NOT {s_isWalkInSql}
              AND {(sample.OnlyImported ? IsImportedSql : "TRUE")}
              AND {(sample.OnlyWithoutKeys ? HasNoKeySql : "TRUE")}
            ORDER BY c.change LIMIT @limit
            """,
            parameters,
            cancellationToken
        );
    }

    /// <summary>Counts the valid tickets, except for walk-ins that no row can match.</summary>
    internal ValueTask<int> CountListableAsync(TicketScope scope, CancellationToken cancellationToken)
    {
        var valid = $"SELECT count(*) FROM tally_certificate c WHERE {scope.CertificatesSql} AND {IsValidSql}";

        // A whole event is counted from the two indexes of recipients, without reading its rows.
        var sql = scope.IsWholeEvent
            ? $"""
                SELECT ({valid} AND {TicketStore.RecipientKeySql} IS NOT NULL)
                  + ({valid} AND {TicketStore.RecipientKeySql} IS NULL)
                  - (SELECT count(*) FROM tally_walk_in w CROSS JOIN tally_certificate c
                    WHERE w.campaign = @campaign AND c.certificate = {TicketSql.Current("w.certificate")}
                      AND {IsValidSql} AND {s_isUnlinkedSql})
                """
            : $"{valid} AND NOT {s_isWalkInSql}";
        return tables.FindAsync<int>(sql, scope.CreateParameters(), cancellationToken);
    }

    /// <summary>Returns the certificates that fit any of the texts, in one pass over the scope.</summary>
    internal async Task<IEnumerable<Guid>> SearchAsync(
        TicketScope scope,
        TicketSearchKind kind,
        List<string> texts,
        CancellationToken cancellationToken
    )
    {
        if (kind is TicketSearchKind.MetadataKey)
        {
            return await FindOneForEachKeyAsync(scope, texts, cancellationToken);
        }

        var like = new LikeConditions(scope.CreateParameters());
        var fromCertificates = $"FROM tally_certificate c WHERE {scope.CertificatesSql}";
        var sql = kind switch
        {
            TicketSearchKind.LikeName => $"""
                SELECT a.certificate, '' AS text {scope.FromAttendeesSql}
                  AND ({string.Join(" OR ", texts.Select(name => MayResemble(like, name)))})
                """,
            TicketSearchKind.NumberDigits => $"""
                SELECT a.certificate, a.reference AS text {scope.FromAttendeesSql}
                  AND a.reference IS NOT NULL AND {like.HasInOrder("ltrim(a.reference, '0')", texts)}
                """,
            TicketSearchKind.BookingDigits => $"""
                SELECT c.certificate, c.booking_reference AS text {fromCertificates}
                  AND {like.HasInOrder("c.booking_reference", texts)}
                """,
            _ => $"""
                SELECT c.certificate, '' AS text {fromCertificates}
                  AND {like.Contains("c.metadata", texts.SelectMany(ListStoredValues))}
                """,
        };
        var rows = await tables.ListAsync<FoundRow>(sql, like.Parameters, cancellationToken);
        return rows.Where(row => row.Text.Length == 0 || TicketLookups.ListDigits(row.Text).Any(texts.Contains))
            .Select(row => row.Certificate);
    }

    /// <summary>
    /// A name that is similar or resembles this one has an edge of one of its words, and half of another word.
    /// </summary>
    private static string MayResemble(LikeConditions like, string name)
    {
        const string Key = "a.name_key";

        // The key lacks a word that is only punctuation, so any name may have that one.
        var words = HolderChangeRules
            .SplitIntoWords(name)
            .Take(ResemblingNames.MaxWords)
            .Select(word => word.All(char.IsLetterOrDigit) ? word : "")
            .ToList();

        // If all words are equal, each can have the typo.
        var isRepeated = words.TrueForAll(word => word == words[0]);
        var hasEdge = isRepeated ? "TRUE" : like.Contains(Key, words.SelectMany(ResemblingNames.ListEdges));
        var hits = words.Select(word => $"CASE WHEN {like.Contains(Key, ListHalves(word))} THEN 1 ELSE 0 END");
        return $"({hasEdge} AND {string.Join(" + ", hits)} >= 2)";
    }

    /// <summary>
    /// Returns two parts of a word's edges. One typo cannot change both, because a letter parts them.
    /// </summary>
    private static string[] ListHalves(string word)
    {
        var start = Math.Min(word.Length / 2, ResemblingNames.EdgeLength);
        var end = Math.Clamp((word.Length - 1) / 2, 0, ResemblingNames.EdgeLength);
        return [word[..start], word[^end..]];
    }

    private static IEnumerable<string> ListStoredValues(string value) =>
        ListJsonForms(value).SelectMany(form => new[] { $"\"{form}\"", $"0{form}\"" });

    /// <summary>Returns a text as JSON writers escape it, without its quotes.</summary>
    private static IEnumerable<string> ListJsonForms(string text) =>
        new[] { JavaScriptEncoder.Default, JavaScriptEncoder.UnsafeRelaxedJsonEscaping }
            .Select(encoder => JsonEncodedText.Encode(text, encoder).Value)
            .Distinct(StringComparer.Ordinal);

    private async Task<List<Guid>> FindOneForEachKeyAsync(
        TicketScope scope,
        List<string> keys,
        CancellationToken cancellationToken
    )
    {
        var found = new List<Guid>();
        var after = 0L;
        ImmutableArray<MetadataRow> page;
        do
        {
            var like = new LikeConditions(scope.CreateParameters());
            like.Parameters["after"] = after;
            var hasKey = like.Contains("c.metadata", keys.SelectMany(ListJsonForms, (_, form) => $"\"{form}\""));
            page = await tables.ListAsync<MetadataRow>(
                $"""
                SELECT c.certificate, c.change, c.metadata FROM tally_certificate c
                WHERE {scope.CertificatesSql} AND c.change > @after AND {hasKey}
                ORDER BY c.change LIMIT {KeyMatchesPerRead}
                """,
                like.Parameters,
                cancellationToken
            );
            foreach (var row in page)
            {
                after = row.Change;
                var pairs = TextPairColumn.Parse(row.Metadata);
                if (keys.RemoveAll(key => pairs.Any(pair => pair.Key == key)) > 0)
                {
                    found.Add(row.Certificate);
                }
            }
        } while (keys.Count > 0 && page.Length == KeyMatchesPerRead);

        return found;
    }

    private sealed record FoundRow(Guid Certificate, string Text);

    private sealed record MetadataRow(Guid Certificate, long Change, string Metadata);

    /// <summary>
    /// Builds conditions that hold if a column fits any of several texts, and collects their patterns.
    /// </summary>
    private sealed class LikeConditions(Dictionary<string, object?> parameters)
    {
        public Dictionary<string, object?> Parameters => parameters;

        public string Contains(string column, IEnumerable<string> texts) => MatchAny(column, texts.Select(Escape));

        /// <summary>Other characters may stand between the digits.</summary>
        public string HasInOrder(string column, IEnumerable<string> digits) =>
            MatchAny(column, digits.Select(text => string.Join('%', text.ToCharArray())));

        private static string Escape(string text) =>
            text.Replace("!", "!!", StringComparison.Ordinal)
                .Replace("%", "!%", StringComparison.Ordinal)
                .Replace("_", "!_", StringComparison.Ordinal);

        private string MatchAny(string column, IEnumerable<string> patterns)
        {
            var conditions = new List<string>();
            foreach (var pattern in patterns.Distinct(StringComparer.Ordinal))
            {
                var name = $"pattern{parameters.Count}";
                parameters[name] = $"%{pattern}%";
                conditions.Add($"{column} LIKE @{name} ESCAPE '!'");
            }

            return $"({string.Join(" OR ", conditions)})";
        }
    }
}
