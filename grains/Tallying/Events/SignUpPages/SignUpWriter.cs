namespace Actors.Tallying.Events;

/// <summary>Writes the public pages and the sign-ups on them. The rules that decide are in the area Sources.</summary>
/// <remarks>
/// The tables belong to this area, because tickets, exports and emails read them. A write that changes who has a place
/// replaces the page's version, which makes the grain read its sign-ups again.
/// </remarks>
public sealed class SignUpWriter(Tables tables)
{
    private const string ChangedColumns =
        "id uuid, state smallint, caller text, due_at bigint, queue_number bigint, is_mail_due boolean, "
        + "places integer, names text, name text, name_key text";
    private const string AddedColumns =
        "id uuid, name text, name_key text, email text, recipient text, mailbox text, ticket_type text, "
        + "places integer, answers text, disclosed text, answered_for integer, language text, booking uuid, "
        + "created_at bigint, session_id uuid, form_id uuid, former_session_id uuid, former_tickets text";
    private static readonly string s_isOpenSql = $"""
        NOT EXISTS (SELECT 1 FROM tally_campaign_lifecycle f
        WHERE f.campaign = @campaign AND f.stage > {(int)CampaignStage.Open})
        """;
    private const string SelectOwnVersionSql =
        "SELECT 1 FROM tally_sign_up_page p WHERE p.campaign = @campaign AND p.version = @next";

    /// <summary>Stores all changes, or none if the version is outdated or the campaign is closed.</summary>
    internal async Task<bool> TryWriteAsync(
        string campaign,
        Guid? version,
        SignUpWrite changes,
        CancellationToken cancellationToken
    )
    {
        var writePage = version is null
            ? $"""
                INSERT INTO tally_sign_up_page (campaign, version, settings, is_listed, site, event_start)
                SELECT @campaign, @next, @settings, @isListed, @site, @eventStart WHERE {s_isOpenSql}
                ON CONFLICT DO NOTHING
                """
            : $"""
                UPDATE tally_sign_up_page
                SET version = @next, settings = @settings, is_listed = @isListed, site = @site,
                  event_start = @eventStart
                WHERE campaign = @campaign AND version = @version AND {s_isOpenSql}
                """;
        var settings = changes.Setup.Settings;
        var written = await tables.WriteAsync<int>(
            string.Join(";\n", [writePage, .. ListStatements(changes), SelectOwnVersionSql]),
            new
            {
                campaign,
                version = version ?? Guid.Empty,
                next = changes.Version,
                settings = ColumnTypes.ToJson(settings),
                isListed = settings.IsPublished && settings.IsListed,
                site = changes.Setup.Site,
                eventStart = ColumnTypes.ToTicks(changes.Setup.EventStart),
                added = ColumnTypes.ToJson(changes.Added),
                saved = ColumnTypes.ToJson(changes.Saved),
                deleted = ColumnTypes.ToJson(changes.Deleted.Select(id => new { id })),
            },
            cancellationToken
        );
        return !written.IsEmpty;
    }

    /// <summary>Replaces the answers of the sign-ups that a query selects.</summary>
    internal async Task SaveAnswersAsync(
        SqlStatement signUps,
        ImmutableArray<TextPair> answers,
        ImmutableArray<string> disclosed,
        CancellationToken cancellationToken
    )
    {
        var update = new SqlStatement(
            """
            UPDATE tally_sign_up SET answers = @answers, disclosed = @disclosed, unpublished_change = @change
            WHERE id IN @signUps AND (answers <> @answers OR disclosed <> @disclosed)
            """,
            new
            {
                signUps,
                answers = ColumnTypes.ToJson(answers),
                disclosed = ColumnTypes.ToJson(disclosed),
                change = Guid.NewGuid(),
            }
        );
        await tables.WriteAsync([update], cancellationToken);
    }

    /// <summary>Saves which answers are disclosed, except for sign-ups whose answers have changed meanwhile.</summary>
    internal async Task SaveDisclosuresAsync(IEnumerable<DisclosureRow> rows, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            UPDATE tally_sign_up AS s SET disclosed = item.disclosed, unpublished_change = @change
            FROM {tables.JsonRowsSql("@rows", "id uuid, answers text, disclosed text")}
            WHERE s.id = item.id AND s.answers = item.answers
            """,
            new { rows = ColumnTypes.ToJson(rows), change = Guid.NewGuid() },
            cancellationToken
        );

    /// <summary>Makes all answers of a sign-up private.</summary>
    internal async Task ClearDisclosureAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            UPDATE tally_sign_up SET disclosed = '[]', unpublished_change = @change WHERE id = @id AND disclosed <> '[]'
            """,
            new { id, change = Guid.NewGuid() },
            cancellationToken
        );

    /// <summary>Records that a change of the answers is in the scanners' feed, unless another has followed.</summary>
    internal async Task MarkPublishedAsync(Guid id, Guid change, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE tally_sign_up SET unpublished_change = NULL WHERE id = @id AND unpublished_change = @change",
            new { id, change },
            cancellationToken
        );

    /// <summary>Replaces the lost tickets of the sign-ups that a query selects.</summary>
    internal async Task SaveLostTicketsAsync(SqlStatement signUps, string lost, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            [new("UPDATE tally_sign_up SET lost_tickets = @lost WHERE id IN @signUps", new { signUps, lost })],
            cancellationToken
        );

    /// <summary>Replaces a sign-up's names with fewer, unless it has changed or is getting its tickets.</summary>
    internal async Task<bool> TryRemoveNamesAsync(
        string campaign,
        Guid id,
        IReadOnlyList<string> former,
        IReadOnlyList<string> kept,
        CancellationToken cancellationToken
    )
    {
        var changed = await tables.WriteAsync<Guid>(
            $"""
            UPDATE tally_sign_up_page SET version = @version WHERE campaign = @campaign;
            UPDATE tally_sign_up SET names = @names, places = places - @removed
            WHERE id = @id AND names = @former AND state < {(int)SignUpState.Issuing} RETURNING id
            """,
            new
            {
                id,
                campaign,
                version = Guid.NewGuid(),
                former = string.Join('\n', former),
                names = string.Join('\n', kept),
                removed = former.Count - kept.Count,
            },
            cancellationToken
        );
        return !changed.IsEmpty;
    }

    /// <summary>Deletes a sign-up, unless its tickets are being created. Until then, it holds its places.</summary>
    internal async Task<bool> TryDeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var deleted = await tables.WriteAsync<Guid>(
            $"""
            UPDATE tally_sign_up_page SET version = @version WHERE campaign = (
              SELECT campaign FROM tally_sign_up WHERE id = @id AND state < {(int)SignUpState.Issuing});
            DELETE FROM tally_sign_up WHERE id = @id AND state <> {(int)SignUpState.Issuing} RETURNING id
            """,
            new { id, version = Guid.NewGuid() },
            cancellationToken
        );
        return !deleted.IsEmpty;
    }

    /// <summary>Deletes the sign-ups that a query selects, which must hold no place.</summary>
    /// <param name="signUps">Selects the ID and the state, so that a sign-up that is just changing is spared.</param>
    internal ValueTask<int> DeleteAsync(SqlStatement signUps, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            [new("DELETE FROM tally_sign_up WHERE (id, state) IN @signUps", new { signUps })],
            cancellationToken
        );

    /// <remarks>Changes are never upserts, which would bring back a row that was erased after it was read.</remarks>
    private IEnumerable<string> ListStatements(SignUpWrite changes)
    {
        if (changes.Added.Count > 0)
        {
            yield return $"""
                INSERT INTO tally_sign_up (campaign, state, caller, {Tables.GetColumnNames(AddedColumns)})
                SELECT @campaign, 0, '', {Tables.GetColumnNames(AddedColumns)}
                FROM {tables.JsonRowsSql("@added", AddedColumns)} WHERE EXISTS ({SelectOwnVersionSql})
                ON CONFLICT DO NOTHING
                """;
        }

        if (changes.Saved.Count > 0)
        {
            // The concatenation makes the update find its rows by ID, not by an index on the campaign.
            yield return $"""
                UPDATE tally_sign_up AS s SET state = item.state, caller = item.caller, due_at = item.due_at,
                  queue_number = item.queue_number, is_mail_due = item.is_mail_due, places = item.places,
                  names = item.names, name = coalesce(item.name, s.name), name_key = coalesce(item.name_key, s.name_key)
                FROM {tables.JsonRowsSql("@saved", ChangedColumns)}
                WHERE s.id = item.id AND s.campaign || '' = @campaign AND EXISTS ({SelectOwnVersionSql})
                  AND (s.state <> {(int)SignUpState.Booked} OR s.state = item.state)
                """;
        }

        if (changes.Deleted.Count > 0)
        {
            yield return $"""
                DELETE FROM tally_sign_up WHERE id IN (SELECT item.id FROM {tables.JsonRowsSql("@deleted", "id uuid")})
                  AND state <> {(int)SignUpState.Booked} AND EXISTS ({SelectOwnVersionSql})
                """;
        }
    }
}
