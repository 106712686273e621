namespace Actors.Notifications;

/// <summary>Stores which user's device has registered each push endpoint URL. The latest one owns it.</summary>
public sealed class EndpointOwnerStore(Tables tables)
{
    private const string DeleteSubscriberSql = "DELETE FROM push_subscriber WHERE user_id = @user AND device = @device";

    /// <summary>Registers a device as the current owner of a push endpoint URL.</summary>
    internal async ValueTask SetEndpointOwnerAsync(
        string user,
        string device,
        string endpoint,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            $"""
            {DeleteSubscriberSql};
            INSERT INTO push_subscriber (endpoint, user_id, device) VALUES (@endpoint, @user, @device)
            """,
            new
            {
                user,
                device,
                endpoint,
            },
            cancellationToken
        );

    internal async ValueTask RemoveEndpointOwnerAsync(
        string user,
        string device,
        CancellationToken cancellationToken
    ) => await tables.WriteAsync(DeleteSubscriberSql, new { user, device }, cancellationToken);

    /// <summary>Returns the user who most recently registered a push endpoint URL, or null.</summary>
    public ValueTask<string?> FindEndpointOwnerAsync(string endpoint, CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            "SELECT user_id FROM push_subscriber WHERE endpoint = @endpoint ORDER BY place DESC LIMIT 1",
            new { endpoint },
            cancellationToken
        );

    /// <summary>
    /// Returns the former owners of a push endpoint URL: every device registered with it except the latest.
    /// </summary>
    public ValueTask<ImmutableArray<(string User, string Device)>> ListFormerOwnersAsync(
        string endpoint,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT user_id, device, endpoint FROM push_subscriber
            WHERE endpoint = @endpoint ORDER BY place DESC LIMIT 100 OFFSET 1
            """,
            new { endpoint },
            (SubscriberRow row) => (row.UserId, row.Device),
            cancellationToken
        );

    /// <summary>
    /// Returns up to 1,000 devices whose push endpoint is registered to more than one user. A crash during a
    /// subscription can leave the former owner's device.
    /// </summary>
    internal ValueTask<ImmutableArray<(string User, string Device, string Endpoint)>> ListSharedDevicesAsync(
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            """
            SELECT user_id, device, endpoint FROM push_subscriber
            WHERE endpoint IN (
              SELECT endpoint FROM push_subscriber GROUP BY endpoint HAVING count(DISTINCT user_id) > 1)
            ORDER BY place DESC LIMIT 1000
            """,
            parameters: null,
            (SubscriberRow row) => (row.UserId, row.Device, row.Endpoint),
            cancellationToken
        );

    private sealed record SubscriberRow(string UserId, string Device, string Endpoint);
}
