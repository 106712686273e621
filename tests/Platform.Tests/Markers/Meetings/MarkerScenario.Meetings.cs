namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private const string MeetingsPath = "/bbb/visio/meeting/";

    private readonly List<string> _runningMeetings = [];

    /// <summary>Gives each user links to a shared meeting, and a past, a running and a cancelled appointment.</summary>
    public async Task PlantMeetingsAsync(Func<Task<StoredData>> readAsync)
    {
        var council = await PostAsync(MeetingsPath, new { name = "Council", idempotent_id = "council" });
        var toEnd = new List<string>();
        foreach (var person in Users)
        {
            var link = new
            {
                id = person.Mark("linkid"),
                name = person.Mark("linkname"),
                email = person.MarkEmail("linkemail"),
                user = person.Mark("user"),
                invite = true,
            };
            await PostAsync($"{MeetingsPath}{council["data"]!["guid"]}/links/", link);
            var host = new
            {
                id = person.Mark("hostid"),
                name = person.Mark("hostname"),
                user = person.Mark("user"),
                role = "agent",
            };
            await PostAsync($"{MeetingsPath}{council["data"]!["guid"]}/links/", host);
            await DeclineAppointmentAsync(person);
            toEnd.Add(await StartAppointmentAsync(person, "past"));
            _runningMeetings.Add(await StartAppointmentAsync(person, "running"));
        }

        // A conference causes a webhook only if it was seen running.
        var count = toEnd.Count + _runningMeetings.Count;
        await Eventually.TrueAsync(async () => (await readAsync()).CountRows("webhook_conference") == count);
        foreach (var meeting in toEnd)
        {
            await PostAsync($"{meeting}/end");
        }
    }

    public async Task EndMeetingsAsync()
    {
        foreach (var meeting in _runningMeetings)
        {
            await PostAsync($"{meeting}/end");
        }
    }

    /// <summary>The guest declines and takes that back. Staff cancel with a reason that names the guest.</summary>
    private async Task DeclineAppointmentAsync(MarkedPerson person)
    {
        var appointment = new
        {
            slug = "visio",
            name = "Advice",
            idempotentId = $"advice-{Array.IndexOf(Users, person)}",
            start = "2099-01-01T09:00:00Z",
            allowDecline = true,
        };
        var path = $"/api/meetings/{(await PostAsync("/api/meetings", appointment))["id"]}";
        var link = new
        {
            id = person.Mark("linkid"),
            name = person.Mark("linkname"),
            user = person.Mark("user"),
        };
        var url = (string)(await PostAsync($"{path}/links", link))["url"]!;
        using var browser = new HttpClient(new ContractHandler()) { BaseAddress = _visitor.BaseAddress };
        browser.DefaultRequestHeaders.Add("X-Meeting-Link", url.Split('/')[^2]);
        await SendAsync(browser, HttpMethod.Post, $"{path}/decline", body: null);
        await SendAsync(browser, HttpMethod.Delete, $"{path}/decline", body: null);
        await PostAsync($"{path}/cancel", new { reason = $"{person.Mark("reason")} is ill." });
    }

    /// <returns>The meeting's path.</returns>
    private async Task<string> StartAppointmentAsync(MarkedPerson person, string label)
    {
        var appointment = new
        {
            name = $"Appointment with {person.Mark($"{label}name")}",
            idempotent_id = person.Mark($"{label}id"),
            user_full_name = person.Mark($"{label}guest"),
            create_parameters = new { logoutURL = $"https://portal.example.org/{person.Mark($"{label}url")}" },
            metadata = new { place = person.Mark($"{label}place") },
        };
        var meeting = (await PostAsync(MeetingsPath, appointment))["data"]!;
        using var browser = new HttpClient(new ContractHandler()) { BaseAddress = _visitor.BaseAddress };
        browser.DefaultRequestHeaders.Accept.ParseAdd("text/html");
        await SendAsync(browser, HttpMethod.Get, new Uri((string)meeting["join_agent_url"]!).AbsolutePath, body: null);
        return $"{MeetingsPath}{meeting["guid"]}";
    }
}
