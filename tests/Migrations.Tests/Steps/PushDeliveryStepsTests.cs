namespace Actors.Migrations.Tests.Steps;

public sealed class PushDeliveryStepsTests
{
    private const string Columns =
        "notification, device, user_id, message, priority, origin, part, endpoint, p256dh, auth, queued, due, expires";
    private const string Values = "'n', 'laptop', 'ada', 'n', 0, '', 0, '', x'', x'', 0, 0, 100";

    [Fact]
    public void RemovalPushes_OneIsWaiting_DeletesItAndKeepsThePushThatWasShown()
    {
        using var database = new OldDatabase("3.0/750-notifications-removal-pushes");
        database.Data.Execute(
            $"INSERT INTO push_delivery ({Columns}, kind, state) VALUES ({Values}, 0, 2), ({Values}, 1, 0)"
        );

        database.RunStep();

        Assert.Equal("2", database.Data.Scalar<string>("SELECT group_concat(state) FROM push_delivery"));
    }

    [Theory]
    [InlineData(4, "NULL", "50", 6)]
    [InlineData(4, "'Service busy'", "50", 6)]
    [InlineData(4, "NULL", "150", 4)]
    [InlineData(4, "NULL", "NULL", 4)]
    [InlineData(4, "'muted'", "50", 4)]
    [InlineData(3, "NULL", "50", 3)]
    public void ReadDeliveries_AreThoseThatReadingEnded(int state, string reason, string readAt, int expected)
    {
        using var database = new OldDatabase("3.0/751-notifications-read-deliveries");
        database.Data.Execute(
            $"""
            INSERT INTO push_delivery ({Columns}, state, last_reason) VALUES ({Values}, {state}, {reason});
            INSERT INTO notification (user_id, id, message, created, marked_at) VALUES ('ada', 'n', 'n', 0, {readAt})
            """
        );

        database.RunStep();

        Assert.Equal(expected, database.Data.Scalar<int>("SELECT state FROM push_delivery"));
    }
}
