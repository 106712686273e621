namespace Actors.Notifications;

/// <summary>Lists the users who have grain state or open their list, with the time of their last activity.</summary>
internal sealed class PushUserStore(Tables tables)
{
    public async ValueTask RecordActivityAsync(string user, DateTimeOffset at, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO push_user (user_id, active_at) VALUES (@user, @at)
            ON CONFLICT (user_id) DO UPDATE SET active_at = excluded.active_at WHERE push_user.active_at <= @outdated
            """,
            new
            {
                user,
                at,
                outdated = at - NotificationRetention.ActivityPrecision,
            },
            cancellationToken
        );

    public async ValueTask<DateTimeOffset?> FindLastActivityAsync(string user, CancellationToken cancellationToken) =>
        await tables.FindAsync<DateTimeOffset?>(
            "SELECT active_at FROM push_user WHERE user_id = @user",
            new { user },
            cancellationToken
        );

    /// <summary>Returns a page of the users who were last active before the cutoff, least recent first.</summary>
    public ValueTask<ImmutableArray<UserActivity>> ListInactiveAsync(
        DateTimeOffset cutoff,
        UserActivity? after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<UserActivity>(
            """
            SELECT user_id, active_at FROM push_user
            WHERE active_at < @cutoff AND (active_at, user_id) > (@afterTime, @afterUser)
            ORDER BY active_at, user_id LIMIT 1000
            """,
            new
            {
                cutoff,
                afterTime = after?.ActiveAt ?? DateTimeOffset.MinValue,
                afterUser = after?.UserId ?? "",
            },
            cancellationToken
        );

    /// <summary>Deletes the user's row and the rows of their push endpoints.</summary>
    public async ValueTask DeleteAsync(string user, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM push_subscriber WHERE user_id = @user; DELETE FROM push_user WHERE user_id = @user",
            new { user },
            cancellationToken
        );
}

/// <summary>A row of the <c>push_user</c> table.</summary>
internal sealed record UserActivity(string UserId, DateTimeOffset ActiveAt);
