namespace Actors.Migrations.Tests;

public sealed class NotificationRecipientsTests
{
    [Fact]
    public void Run_NotificationsWithoutDevices_GetThoseOfTheirDeliveries()
    {
        using var database = new OldDatabase("1.0/140-notifications");
        var data = database.Data;
        data.States.Insert("user", [("user:YWRh", [])]);
        data.Execute(
            """
            INSERT INTO notification (user_id, id, message, created, devices)
            VALUES ('ada', 'a', 'a', 0, NULL), ('ada', 'b', 'b', 0, NULL), ('ada', 'c', 'c', 0, '[{"id":"kept"}]');
            INSERT INTO push_delivery (
              notification, device, kind, user_id, message, priority, origin, part, endpoint, p256dh, auth, queued, due,
              expires)
            VALUES ('a', 'phone', 0, 'ada', 'a', 0, 'https://push.example', 0, '', x'', x'', 0, 0, 0)
            """
        );

        database.RunStep();

        Assert.Equal(
            ["""[{"id":"phone","name":"https://push.example"}]""", "[]", """[{"id":"kept"}]"""],
            data.Query("SELECT devices FROM notification ORDER BY id").Select(row => row.Get<string>("devices"))
        );
        Assert.Equal("ada", data.Scalar<string>("SELECT user_id FROM push_user"));
    }
}
