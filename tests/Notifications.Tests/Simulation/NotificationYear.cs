using Actors.Api.Notifications;
using Actors.ApiKit.Simulation;
using Actors.ApiKit.Simulation.Years;

namespace Actors.Notifications.Tests.Simulation;

/// <summary>Each customer subscribes a phone, and is sent one message, alone or as a topic's subscriber.</summary>
internal sealed class NotificationYear : YearWorld
{
    private string _topicId = "";

    public override double? CountCustomers(Dictionary<string, double?> figures) => figures["notifications.messages"];

    public override async Task<string> ServeAsync(Customer customer)
    {
        await SubscribeAsync(customer, Browser.Phone);
        var subscription = SimulatedPushService.GetSubscription(GetEndpoint(customer, Browser.Phone));
        var choice = new TopicSubscriptionRequest(subscription, [_topicId]);
        (await NewVisitor().PutAsync("/push/topic-subscription", choice)).Required();

        var id = $"message-{customer.Number}";
        var isPersonal = customer.Number % 2 == 0;
        var message = new NewNotification("Library", $"News for {customer.Surname}", Id: id)
        {
            User = isPersonal ? customer.Surname : null,
            TopicId = isPersonal ? null : _topicId,
        };
        (await Staff.PostAsync("/api/notifications", message)).Required();
        return id;
    }

    /// <summary>The customer moves to a tablet, and the phone leaves the topic.</summary>
    public override async Task MoveAsync(Customer customer)
    {
        await SubscribeAsync(customer, Browser.Tablet);
        var phone = GetEndpoint(customer, Browser.Phone);
        var key = new TopicSubscriptionKey(phone, SimulatedPushService.GetAuth(phone));
        (await NewVisitor().PostAsync("/push/topic-subscription/remove", key)).Required();
    }

    public override async Task RenameAsync(string name) =>
        (await Staff.PutAsync($"/api/push/topics/{_topicId}", new { name })).Required();

    protected override void ConfigureServices(IServiceCollection services) =>
        services.AddSingleton<IPushSender>(new ScriptedPushSender());

    protected override async Task OpenAsync() =>
        _topicId = (await Staff.PostAsync("/api/push/topics", new { name = "Bins" })).Required().Json.Text("id");

    private static string GetEndpoint(Customer customer, Browser browser) =>
        $"https://fcm.googleapis.com/fcm/send/{browser}-{customer.Number}";

    private async Task SubscribeAsync(Customer customer, Browser browser)
    {
        var signIn = await Get<NotificationService>().CreateUserTokenAsync(Clerk, customer.Surname, Cancellation);
        (await Subscribe.SendAsync(Public.WithToken(signIn.Token), browser, GetEndpoint(customer, browser))).Required();
    }
}
