namespace Actors.Notifications.Tests.Rules;

public sealed class DeliveryWebhookEventsTests
{
    [Theory]
    [InlineData("meeting-abcdefghijkmnpqrstuvwxyz23456789", false)]
    [InlineData("printer-abcdefghijkmnpqrstuvwxyz23456789", false)]
    [InlineData("printer-repaired", true)]
    public void Event_OfAMessageWithALinkOrAPin_OmitsItsId(string message, bool isPublished)
    {
        var now = DateTimeOffset.UnixEpoch;

        var failed = DeliveryWebhookEvents.FromDelivery(message, "ada", "phone", DeliveryState.Gone, now);

        Assert.Equal(isPublished, failed.Body.Contains(message, StringComparison.Ordinal));
    }
}
