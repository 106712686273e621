namespace Actors.Notifications;

/// <summary>Queries the users and their groups, for staff.</summary>
public sealed class PushDirectory(Tables tables)
{
    private const string MemberColumns = "group_id, user_id, added";

    /// <summary>Lists the users who have at least one device.</summary>
    public Task<ListPage<ListedUser>> ListUsersAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            CreateCountQuery("push_subscriber", "user_id"),
            query,
            parameters: null,
            (CountRow row) => new ListedUser(row.Id, row.Amount),
            cancellationToken
        );

    public Task<ListPage<ListedGroup>> ListGroupsAsync(ListQuery query, CancellationToken cancellationToken) =>
        tables.PageAsync(
            CreateCountQuery("push_group_member", "group_id"),
            query,
            parameters: null,
            (CountRow row) => new ListedGroup(row.Id, row.Amount),
            cancellationToken
        );

    public Task<ListPage<GroupMembership>> ListMembersAsync(
        string group,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(MemberColumns, "push_group_member", "user_id")
        {
            Where = "group_id = @group",
            TextSearchSql = "user_id",
            Sorts = { ["user"] = "user_id", ["added"] = "added" },
        };
        return tables.PageAsync(list, query, new { group }, (MemberRow row) => row.ToMembership(), cancellationToken);
    }

    public ValueTask<int> CountGroupDevicesAsync(string group, CancellationToken cancellationToken) =>
        tables.FindAsync<int>(
            """
            SELECT count(*) FROM push_group_member g JOIN push_subscriber s ON s.user_id = g.user_id
            WHERE g.group_id = @group
            """,
            new { group },
            cancellationToken
        );

    public ValueTask<ImmutableArray<GroupMembership>> ListUserGroupsAsync(
        string user,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"SELECT {MemberColumns} FROM push_group_member WHERE user_id = @user ORDER BY group_id LIMIT 100",
            new { user },
            (MemberRow row) => row.ToMembership(),
            cancellationToken
        );

    private static ListSql CreateCountQuery(string table, string column) =>
        new(
            "id, amount",
            $"(SELECT {column} AS id, count(*) AS amount FROM {table} GROUP BY {column}) AS counted",
            "id"
        )
        {
            TextSearchSql = "id",
        };

    private sealed record CountRow(string Id, long Amount);

    private sealed record MemberRow(string GroupId, string UserId, DateTimeOffset Added)
    {
        public GroupMembership ToMembership() => new(GroupId, UserId, Added);
    }
}
