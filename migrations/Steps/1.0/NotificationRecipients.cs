using System.Buffers.Text;

namespace Actors.Migrations;

/// <summary>
/// Lists the users whom 0.1 kept only in grain state, and the devices of notifications that name none.
/// </summary>
[Step("1.0", "140-notifications")]
internal sealed class NotificationRecipients : IStep
{
    public void Run(StoredData data)
    {
        ListUsers(data);
        data.Update("notification", "place", "devices", ListDevices(data));
    }

    /// <summary>Their last activity is unknown, so their retention period starts now.</summary>
    private static void ListUsers(StoredData data)
    {
        foreach (var state in data.States.List("user"))
        {
            var user = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(state.Key.AsSpan("user:".Length)));
            data.Execute(
                "INSERT INTO push_user (user_id, active_at) VALUES (@user, @Now) ON CONFLICT (user_id) DO NOTHING",
                new { user, data.Now }
            );
        }
    }

    /// <summary>Each delivery stands for a device, which is named after its push service.</summary>
    private static IEnumerable<object?[]> ListDevices(StoredData data)
    {
        var rows = data.Stream(
            """
            SELECT n.place, d.device, d.origin FROM notification n
            LEFT JOIN push_delivery d ON d.notification = n.id AND d.user_id = n.user_id AND d.kind = 0
            WHERE n.devices IS NULL ORDER BY n.place, d.place
            """
        );
        long? place = null;
        JsonArray devices = [];
        foreach (var row in rows)
        {
            if (place is not null && place != row.Get<long>("place"))
            {
                yield return [place, devices];
                devices = [];
            }

            place = row.Get<long>("place");
            if (row.Get<string?>("device") is { } id)
            {
                devices.Add(new JsonObject { ["id"] = id, ["name"] = row.Get<string>("origin") });
            }
        }

        if (place is not null)
        {
            yield return [place, devices];
        }
    }
}
