namespace Actors.Notifications;

/// <summary>Stores group memberships.</summary>
internal sealed class GroupStore(Tables tables)
{
    /// <summary>Adds the new members, and renews the retention period of those who are members already.</summary>
    private string InsertMembersSql =>
        $"""
            UPDATE push_group_member SET confirmed = @at
              WHERE group_id = @group AND user_id IN {tables.JsonValuesSql("@users")}
                AND @at - coalesce(confirmed, added) >= {NotificationRetention.ActivityPrecision.Ticks};
            INSERT INTO push_group_member (group_id, user_id, added)
            SELECT @group, value, @at FROM {tables.JsonValuesSql("@users")} AS item WHERE true ON CONFLICT DO NOTHING
            """;

    /// <summary>
    /// Replaces all members in one transaction. Users who stay in the group keep their original join time.
    /// </summary>
    public async ValueTask ReplaceAsync(
        string group,
        ImmutableArray<string> users,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id NOT IN {tables.JsonValuesSql("@users")}; {InsertMembersSql}",
            new
            {
                group,
                users = ColumnTypes.ToJson(users),
                at,
            },
            cancellationToken
        );

    public async ValueTask AddAsync(
        string group,
        ImmutableArray<string> users,
        DateTimeOffset at,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            InsertMembersSql,
            new
            {
                group,
                users = ColumnTypes.ToJson(users),
                at,
            },
            cancellationToken
        );

    public ValueTask<int> RemoveAsync(
        string group,
        ImmutableArray<string> users,
        CancellationToken cancellationToken
    ) =>
        tables.WriteAsync(
            $"DELETE FROM push_group_member WHERE group_id = @group AND user_id IN {tables.JsonValuesSql("@users")}",
            new { group, users = ColumnTypes.ToJson(users) },
            cancellationToken
        );

    /// <summary>Returns a page of members in ordinal (UTF-8) order of their ids.</summary>
    /// <param name="after">The last user id of the previous page, or null for the first page.</param>
    /// <param name="until">Excludes members who were added after this time. Null includes all members.</param>
    /// <param name="limit">The page size, 1 to 1,000.</param>
    public ValueTask<ImmutableArray<string>> ListAsync(
        string group,
        string? after,
        DateTimeOffset? until,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<string>(
            """
            SELECT user_id FROM push_group_member
            WHERE group_id = @group AND user_id > @after AND added <= @until ORDER BY user_id LIMIT @limit
            """,
            new
            {
                group,
                after = after ?? "",
                until = until ?? DateTimeOffset.MaxValue,
                limit,
            },
            cancellationToken
        );

    /// <summary>
    /// Deletes up to <paramref name="limit"/> memberships that were last added before the cutoff, unless their user has
    /// been active or has received a push since then.
    /// </summary>
    /// <returns>The number of memberships found.</returns>
    public async ValueTask<int> DeleteUnusedAsync(DateTimeOffset cutoff, int limit, CancellationToken cancellationToken)
    {
        // Search outside the write, because the search passes over the old memberships of all active users.
        var unused = await tables.ListAsync<MemberRow>(
            $"""
            SELECT g.group_id, g.user_id FROM push_group_member g
            WHERE coalesce(confirmed, added) < @cutoff
              AND NOT EXISTS (SELECT 1 FROM push_user u WHERE u.user_id = g.user_id AND u.active_at >= @cutoff)
              AND NOT EXISTS (
                SELECT 1 FROM push_delivery d WHERE d.user_id = g.user_id AND d.state = {(int)DeliveryState.Sent}
                  AND d.last_attempt >= @cutoff)
            LIMIT @limit
            """,
            new { cutoff, limit },
            cancellationToken
        );
        if (!unused.IsEmpty)
        {
            var rows = tables.JsonRowsSql("@rows", "group_id text, user_id text");
            await tables.WriteAsync(
                $"""
                DELETE FROM push_group_member
                WHERE (group_id, user_id) IN (SELECT item.group_id, item.user_id FROM {rows})
                  AND coalesce(confirmed, added) < @cutoff
                """,
                new { cutoff, rows = ColumnTypes.ToJson(unused) },
                cancellationToken
            );
        }

        return unused.Length;
    }

    public ValueTask<int> CountAsync(string group, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            "SELECT count(*) FROM push_group_member WHERE group_id = @group",
            new { group },
            cancellationToken
        );

    private sealed record MemberRow(string GroupId, string UserId);
}
