namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private async Task PlantNotificationsAsync()
    {
        foreach (var person in Users)
        {
            await PlantUnreachedAsync(person);
            await PlantDevicesAsync(person);
            var message = new
            {
                id = person.Mark("messageid", isExported: false),
                user = person.Mark("user"),
                origin = "permits",
                summary = $"For {person.Mark("summary")}",
                body = person.Mark("body"),
                url = $"https://portal.example.org/{person.Mark("messageurl", isExported: false)}",
            };
            await PostAsync("/api/notifications", message);
        }

        var users = Array.ConvertAll(Users, person => person.Mark("user"));
        await PutAsync("/api/groups/residents/members/", new { users });
        await PostAsync(
            "/api/notifications",
            new
            {
                users,
                origin = "town",
                summary = "Closed on Monday",
            }
        );
        await PostAsync(
            "/api/notifications",
            new
            {
                group = "residents",
                origin = "town",
                summary = "Open again",
            }
        );
    }

    /// <summary>Sends a message to a user who has no device yet, which causes a webhook.</summary>
    private async Task PlantUnreachedAsync(MarkedPerson person)
    {
        var message = new
        {
            user = person.Mark("user"),
            origin = "town",
            summary = "Welcome",
        };
        var id = (string)(await PostAsync("/api/notifications", message))["id"]!;
        await _admin.GetUntilAsync($"/api/notifications/{id}", status => (bool)status["done"]!);
    }

    /// <summary>Subscribes a named device, and one that the push service has dropped, which causes a webhook.</summary>
    private async Task PlantDevicesAsync(MarkedPerson person)
    {
        var token = (string)(await PostAsync($"/api/users/{person.Mark("user")}/tokens"))["token"]!;
        using var browser = new HttpClient(new ContractHandler()) { BaseAddress = _visitor.BaseAddress };
        browser.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);

        var added = await SendAsync(browser, HttpMethod.Post, "/push/subscriptions", _push.Subscribe().ToJson());
        var name = person.Mark("device");
        await SendAsync(browser, HttpMethod.Patch, $"/push/subscriptions/{added["device"]!["id"]}", new { name });

        using var dropped = _push.Subscribe();
        await SendAsync(browser, HttpMethod.Post, "/push/subscriptions", dropped.ToJson());
        _push.Unsubscribe(dropped);
    }
}
