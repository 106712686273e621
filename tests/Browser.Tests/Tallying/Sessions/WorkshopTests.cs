using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

/// <summary>Runs a children's workshop on eight Wednesdays, from an empty installation.</summary>
public sealed class WorkshopTests : IAsyncLifetime
{
    private const string First = "Wednesday 9 January 2036";
    private const string Second = "Wednesday 16 January 2036";
    private const string Third = "Wednesday 23 January 2036";
    private const string Family = "roy@example.org";
    private const string Neighbour = "kern@example.org";

    private readonly List<JsonNode> _unread = [];
    private MailServer _smtp = null!;
    private ApiServer _api = null!;
    private ConsoleBrowser _desk = null!;
    private IPage _parent = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private ILocator ParentView => _parent.Locator("body");

    public async ValueTask InitializeAsync()
    {
        _smtp = await MailServer.StartAsync();
        _api = await ApiServer.StartAsync(
            "--Public:TimeZone=Europe/Paris",
            "--Organisation:Name=Montclair Library",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={_smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=library@example.org"
        );
        _desk = await ConsoleBrowser.OpenAsync(_api.BaseAddress);
        var phone = await SharedBrowser.NewContextAsync(
            new()
            {
                Locale = "en-GB",
                JavaScriptEnabled = false,
                ViewportSize = new() { Width = 360, Height = 640 },
            }
        );
        _parent = await phone.NewPageAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _parent.Context.CloseAsync();
        await _desk.DisposeAsync();
        await _api.DisposeAsync();
        await _smtp.DisposeAsync();
    }

    [Fact]
    public async Task Family_WithoutJavaScript_BooksSeveralDatesAndHearsOfEveryChange()
    {
        Assert.InRange(await _desk.CountActionsAsync(PublishAsync), 10, 15);
        await _desk.OpenTabAsync("Settings", "Sessions");
        await Expect(_desk.Row("Wed ")).ToHaveCountAsync(8);

        await SignUpAsync(Family, ["Léa Roy", "Tom Roy"], First, Second);
        await OpenMailAsync(Family, "your tickets");
        await ExpectViewAsync("tickets", "Your 4 tickets", First, Second, "Léa Roy", "Tom Roy");
        await SignUpAsync(Family, ["Léa Roy"], Third);
        await ExpectViewAsync("places", "Wednesday, 14:30–16:00", "9 January", "16 January", "23 January");

        await ChangeSessionAsync(First, "Number of places", "2");
        await SignUpAsync(Neighbour, ["Max Kern"], First);
        await ExpectViewAsync("waiting", First, "You are number 1 on the waiting list.");

        await SendFirstReminderAsync();
        await OpenMailAsync(Family, "Reminder");
        await ExpectViewAsync("reminder", First, "Léa Roy", "Tom Roy");
        var ticketUrl = await GetLinks("View ticket").First.GetAttributeAsync("href");
        await GetLinks("Cancel this ticket").Last.ClickAsync();
        await ExpectViewAsync("cancel", First, "Tom Roy");
        await _parent.Locator("form button").ClickAsync();
        await OpenMailAsync(Neighbour, "A place is available");
        await ExpectViewAsync("offer", First);

        await ChangeSessionAsync(Third, "Start", "2036-01-24T10:00");
        await OpenMailAsync(Family, "New date");
        await ExpectViewAsync("moved", "Thursday 24 January 2036, 10:00–11:30");
        await GetLinks("View ticket").ClickAsync();
        await ExpectViewAsync("ticket", "Thursday 24 January 2036, 10:00–11:30", "Valid only for this session.");

        await CallOffFirstAsync();
        await OpenMailAsync(Neighbour, "Called off");
        await ExpectViewAsync("called-off-waiting", First, "waiting list");
        await OpenMailAsync(Family, "Called off");
        await ExpectViewAsync("called-off", First, "The kiln is broken.");
        await GetLinks("See the other dates").ClickAsync();
        await ExpectViewAsync("page", "Called off", "16 Jan");
        await _parent.GotoAsync(ticketUrl!);
        await ExpectViewAsync("called-off-ticket", "This session has been called off");

        await _desk.OpenTabAsync("Tickets", "Messages");
        await Expect(_desk.Row(First)).ToContainTextAsync("2 of 2 sent");
        await _desk.Row(First).ScrollIntoViewIfNeededAsync();
    }

    private async Task PublishAsync()
    {
        await _desk.ClickAsync("New event");
        await _desk.Field("Name").FillAsync("Pottery");
        await _desk.Field("It repeats, or has time slots").CheckAsync();
        await _desk.ClickAsync("Create");

        await _desk.Field("Places per session").FillAsync("12");
        await _desk.Field("First day").FillAsync("2036-01-09");
        await _desk.Field("Start time").FillAsync("14:30");
        await _desk.Field("End time").FillAsync("16:00");
        await _desk.Field("Repeat").SelectOptionAsync("Every week");
        await _desk.Field("Last day").FillAsync("2036-02-27");
        await _desk.SubmitDialogAsync();
        await _desk.ChooseStepAsync("Publish a sign-up page");
        await Expect(_desk.Field("Email a reminder the day before")).ToBeCheckedAsync();
        await _desk.ClickAsync("Review and publish");
        await _desk.SubmitDialogAsync();
        await Expect(_desk.MainContent).ToContainTextAsync("The page is published, and sign-up is open.");
    }

    private async Task SignUpAsync(string email, string[] children, params string[] dates)
    {
        await _parent.GotoAsync(new Uri(_api.BaseAddress, "/events/pottery").AbsoluteUri);
        var form = _parent.Locator("form:has([name=name])");
        foreach (var date in dates)
        {
            await form.GetByLabel(date).CheckAsync();
        }

        await form.Locator("[name=name]").FillAsync(children[0]);
        await form.Locator("[name=email]").FillAsync(email);
        if (children is [_, var sibling])
        {
            await form.GetByLabel("Number of places").SelectOptionAsync("2");
            await form.GetByLabel("Person 2").FillAsync(sibling);
            await Expect(form.GetByLabel("Person 3")).ToBeHiddenAsync();
        }

        await form.Locator("button").ClickAsync();
        await Expect(form).ToBeHiddenAsync();
        await OpenMailAsync(email, "Confirm");
        await ExpectViewAsync("confirmation", [.. dates.Select(date => string.Join(' ', date.Split(' ')[1..3]))]);
        await GetLinks("Review and confirm").ClickAsync();
        var confirm = _parent.GetByRole(AriaRole.Button, new() { Name = "Confirm", Exact = true });
        await confirm.ClickAsync();
        await Expect(confirm).ToBeHiddenAsync();
    }

    /// <summary>A row shortens its date, but the label of its checkbox does not.</summary>
    private ILocator FindSessionRow(string date) =>
        _desk.Row().Filter(new() { Has = _desk.Page.GetByLabel($"Select {date}") });

    private async Task ChangeSessionAsync(string date, string field, string value)
    {
        await _desk.Page.GotoAsync("/console/campaigns/pottery/sessions");
        await _desk.ClickMoreAsync("Change", FindSessionRow(date));
        await _desk.Field(field).FillAsync(value);
        await _desk.SubmitDialogAsync();
    }

    private async Task CallOffFirstAsync()
    {
        await _desk.ClickMoreAsync("Call off", FindSessionRow(First));
        await Expect(_desk.Dialog).ToContainTextAsync("2 emails will be sent");
        await _desk.Field("Reason (optional)").FillAsync("The kiln is broken.");
        await _desk.SubmitDialogAsync();
    }

    /// <summary>Does not wait until 2036. <c>OutboxConformance</c> tests when a reminder is due.</summary>
    private async Task SendFirstReminderAsync()
    {
        var sessions = _api.Services.GetRequiredService<EventSessionStore>();
        var next = await sessions.ListNextAsync("pottery", TimeProvider.System.GetUtcNow(), limit: 1, Cancellation);
        var reminder = new ScheduleNotice(ScheduleNoticeKind.Reminder, next[0].Id, next[0].Revision, Site: "");
        await _api.Services.GetRequiredService<ScheduleNotices>().RequestAsync("pottery", reminder, Cancellation);
    }

    /// <summary>Waits for an email, and shows it on the parent's phone.</summary>
    private async Task OpenMailAsync(string address, string subject)
    {
        while (!_unread.Exists(IsWanted))
        {
            _unread.Add(await _smtp.WaitForNextMailAsync());
        }

        var mail = _unread.Single(IsWanted);
        _unread.Remove(mail);
        await _parent.ShowMailAsync(mail);

        bool IsWanted(JsonNode candidate) =>
            (string?)candidate["to"]![0] == address
            && ((string)candidate["subject"]!).Contains(subject, StringComparison.Ordinal);
    }

    private ILocator GetLinks(string text) => _parent.GetByRole(AriaRole.Link, new() { Name = text });

    private async Task ExpectViewAsync(string picture, params string[] texts)
    {
        foreach (var text in texts)
        {
            await Expect(ParentView).ToContainTextAsync(text);
        }

        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            var path = Path.Combine(folder, $"workshop-{picture}.png");
            await _parent.ScreenshotAsync(new() { Path = path, FullPage = true });
        }
    }
}
