using Actors.Api.Notifications;
using Actors.Notifications.Tests.Stores;
using Actors.Organisations;

namespace Actors.Notifications.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class NotificationsConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Topic_IsCreatedRenamedWrittenToAndRemoved()
    {
        await using var page = await host.OpenPageAsync("/console/notifications/topics");
        await page.ClickAsync("New topic");
        await page.FillAsync("Name", "Raod works");
        await page.SubmitAsync();
        await page.ClickAsync("Raod works");
        await page.ClickAsync("Rename");
        await page.FillAsync("Name", "Road works");
        await page.SubmitAsync();

        await using var message = await host.OpenPageAsync("/console/notifications/write");
        message.ShouldShow("Send to all subscribers of");
        await message.SelectAsync("To", "Topic Road works");
        message.ShouldShow("No device is subscribed yet");
        await message.FillAsync("Title", "Bridge closed");
        await message.SetCheckboxAsync("Send to all subscribers of Road works");
        foreach (var link in (string[])["see the site", "ada@example.org", "javascript:alert(1)"])
        {
            await message.FillAsync("Link", link);
            await message.SubmitExpectingErrorAsync("Enter a link such as");
        }

        await message.FillAsync("Link", " www.example.org/bridge");
        message.ShouldShow("Opens https://www.example.org/bridge");
        await message.SubmitAsync();
        await message.RefreshUntilAsync(() => message.GetDefinitionValue("Status") == "No device reached");
        Assert.DoesNotContain("Sent", string.Concat(message.GetTexts("main")), StringComparison.Ordinal);

        Assert.Equal("https://www.example.org/bridge", message.GetDefinitionValue("Link"));
        Assert.NotEmpty(message.GetDefinitionValue("Written by"));
        message.ShouldShow("There were no recipients.");
        message.ShouldShow("They can read it on the subscription page until");
        await message.ClickAndConfirmAsync("Withdraw the message", "Withdraw this message");
        Assert.False(message.ShowsText("They can read it"));
        message.ShouldShow("Withdrawn from the subscription page");

        await using var draft = await host.OpenPageAsync("/console/notifications/write");
        await draft.SelectAsync("To", "Topic Road works");
        await draft.FillAsync("Title", "Bridge open");
        await page.ClickAndConfirmAsync("Remove", "Remove the topic Road works?");
        page.ShouldHaveNoRow("Road works");
        await draft.RefreshUntilAsync(() => draft.ShowsText("This topic has been removed."));
        await draft.SubmitExpectingErrorAsync("This topic has been removed.");
        await using var list = await host.OpenPageAsync("/console/notifications");
        list.ShouldHaveRow("Bridge closed", "Topic Road works");
    }

    [Theory]
    [InlineData("Text", 2_000)]
    [InlineData("Title", 200)]
    [InlineData("Sender", 64)]
    public async Task Field_WithATooLongPaste_KeepsItAndRefusesToSend(string label, int limit)
    {
        await using var page = await host.OpenPageAsync("/console/notifications/write?user=paste");
        await page.FillAsync("Title", "Regatta");

        await page.FillAsync(label, new string('x', limit + 1));

        Assert.Equal("100000", page.FindField(label).GetAttribute("maxlength"));
        page.ShouldShow($"“{label}” is too long.");
        await page.SubmitExpectingErrorAsync($"“{label}” is too long.");
        await page.FillAsync(label, new string('x', limit));
        await page.SubmitAsync();
    }

    [Theory]
    [InlineData("To", "blazor:onchange")]
    [InlineData("Text", "blazor:oninput")]
    [InlineData("Urgent", "blazor:onchange")]
    public async Task Field_WhenAnotherChanges_KeepsTheHandlerOfItsQueuedEvents(string label, string handler)
    {
        await using var page = await host.OpenPageAsync("/console/notifications/write");
        var id = page.FindField(label).GetAttribute(handler);

        await page.FillAsync("Title", "Restored first");

        Assert.NotNull(id);
        Assert.Equal(id, page.FindField(label).GetAttribute(handler));
    }

    [Fact]
    public async Task Message_ThatIsScheduled_CanBeStopped()
    {
        await host.PostAsync(
            "/api/notifications",
            new
            {
                everyone = true,
                origin = "town",
                summary = "Fireworks",
                validFrom = "2099-07-14T20:00:00Z",
            }
        );
        await using var page = await host.OpenPageAsync("/console/notifications");
        await page.ClickAsync("Fireworks");

        await page.ClickAndConfirmAsync("Stop sending", "Stop this message?");

        Assert.Equal("Stopped · 0 devices reached", page.GetDefinitionValue("Status"));
    }

    [Fact]
    public async Task Message_WithAScheduledTime_WaitsForIt_RefusesAPastOne_AndCanBeEdited()
    {
        await using var page = await host.OpenPageAsync("/console/notifications/write?group=growers");
        await page.FillAsync("Title", "Bay reopens");
        await page.SetCheckboxAsync("Send to all members of growers");
        foreach (var past in (string[])["0001-01-01T00:00", "2001-07-14T08:30"])
        {
            await page.FillAsync("Scheduled time", past);
            await page.SubmitExpectingErrorAsync("The scheduled time has passed.");
        }

        await page.FillAsync("Scheduled time", "2099-07-14T08:30");
        await page.SubmitAsync();

        Assert.StartsWith("Scheduled for", page.GetDefinitionValue("Status"), StringComparison.Ordinal);
        Assert.Contains("8:30", page.GetDefinitionValue("Scheduled time"), StringComparison.Ordinal);

        await using var colleague = await host.OpenPageAsync(page.Path);
        await colleague.ClickAsync("Edit");
        await page.ClickAsync("Edit");
        await page.FillAsync("Relevant until", "2099-07-14T11:45");
        await page.SubmitAsync();
        Assert.Contains("11:45", page.GetDefinitionValue("Relevant until"), StringComparison.Ordinal);
        await colleague.FillAsync("Title", "Bay reopens early");
        await colleague.SubmitAsync();
        colleague.ShouldShow("Bay reopens early");
        Assert.Contains("11:45", colleague.GetDefinitionValue("Relevant until"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Series_ToAGroup_IsBoundedAndExtendedInItsRhythm_AndEndsWithTheGroup()
    {
        await host.PutAsync("/api/groups/scouts/members", new { users = new[] { "ines" } });
        await using var page = await host.OpenPageAsync("/console/notifications/write?group=scouts");
        await page.FillAsync("Title", "Training");
        await page.SetCheckboxAsync("Repeat this message");
        await page.FillAsync("Send at", "18:00");
        await page.SelectAsync("Repeat", "Every day");
        await SetDaysAsync("2001-01-05", "2001-01-06");
        await page.SubmitExpectingErrorAsync("The first date is in the past.");
        await SetDaysAsync("2099-01-05", "2100-06-01");
        await page.SubmitExpectingErrorAsync("This series is too long.");
        await page.SelectAsync("Repeat", "Every two weeks");
        await SetDaysAsync("2099-01-05", "2099-03-02");
        await page.SubmitAsync();

        var dates = await host.ListItemsAsync("/api/push/upcoming?search=scouts");
        await using var date = await host.OpenPageAsync($"/console/notifications/messages/{dates[2]["reference"]}");
        await date.ClickAsync("Edit");
        await date.FillAsync("Scheduled time", "2099-02-03T18:00");
        await date.SubmitAsync();
        await date.ClickAsync("Extend the series");
        await date.FillAsync("Last day", "2099-03-30");
        date.ShouldShow("Monday 16 March 2099, 18:00");
        await date.SubmitAsync();

        await using var groups = await host.OpenPageAsync("/console/notifications/groups");
        await groups.ClickAsync("scouts");
        await groups.ClickAsync("Delete");
        await groups.WaitUntilAsync(() => groups.ShowsText("7 scheduled messages will not be sent"));
        await groups.SubmitAsync();
        Assert.Empty(await host.ListItemsAsync("/api/push/upcoming?search=scouts"));

        async Task SetDaysAsync(string first, string last)
        {
            await page.FillAsync("First day", first);
            await page.FillAsync("Last day", last);
        }
    }

    [Fact]
    public async Task Series_WithoutAStoredRule_IsProposedOrAskedFor_AndTakesAnotherRhythm()
    {
        var services = host.Factory.Services;
        var message = new NewNotification("town", "Tide", User: "ines").ToCommand();
        var noon = new DateTimeOffset(2099, 1, 5, 12, 0, 0, TimeSpan.Zero);
        foreach (var (series, days) in new[] { ("regular", 14), ("irregular", 15) })
        {
            TimeWindow[] times =
            [
                .. new[] { 0, 7, days }.Select(day => new TimeWindow(noon.AddDays(day), noon.AddDays(day).AddHours(1))),
            ];
            var plan = SamplePlan.For(times, services.GetRequiredService<PublicOptions>().Zone);
            await services
                .GetRequiredService<MessageSchedule>()
                .AddDatesAsync(series, series, message, plan, TestContext.Current.CancellationToken);
        }

        await services
            .GetRequiredService<Tables>()
            .WriteAsync(
                """
                DELETE FROM push_series WHERE id IN ('regular', 'irregular');
                UPDATE push_message SET original_start = NULL WHERE series IN ('regular', 'irregular')
                """,
                parameters: null,
                TestContext.Current.CancellationToken
            );
        await using var irregular = await host.OpenPageAsync("/console/notifications/write?extend=irregular");
        irregular.ShouldShow("enter how they continue");

        await using var page = await host.OpenPageAsync("/console/notifications/write?extend=regular");
        page.ShouldShow("The proposed rule gives exactly its dates.");
        await page.FillAsync("Last day", "2099-01-31");
        await page.SubmitAsync();
        await page.ClickAsync("Extend the series");
        await page.SetCheckboxAsync("Continue with another rhythm or time");
        await page.FillAsync("First day", "2099-02-03");
        await page.FillAsync("Last day", "2099-02-03");
        await page.SubmitAsync();
        await page.ClickAsync("Extend the series");
        await page.FillAsync("Last day", "2099-02-10");
        await page.SubmitAsync();

        var dates = await host.ListItemsAsync("/api/push/upcoming?seriesId=regular");
        Assert.Equal([0, 7, 14, 21, 29, 36], dates.Select(date => ((DateTimeOffset)date["due"]! - noon).TotalDays));
    }

    [Fact]
    public async Task Series_ThatRunsOut_NeedsAttentionUntilStaffLetItEnd()
    {
        var now = TimeProvider.System.GetUtcNow();
        var lastYear = new MessageSchedule(
            host.Factory.Services.GetRequiredService<Tables>(),
            new FakeTimeProvider(now.AddYears(-1))
        );
        var message = new NewNotification("town", "Market day", Everyone: true).ToCommand();
        await lastYear.AddDatesAsync(
            "market",
            "key",
            message,
            SamplePlan.For([new(now.AddDays(3), now.AddDays(4))]),
            TestContext.Current.CancellationToken
        );
        await using var page = await host.OpenPageAsync("/console");
        await page.RefreshUntilAsync(() => page.ShowsText("Market day"));

        await page.ClickAsync("Review the series");
        await page.ClickAsync("Do not extend");

        await using var home = await host.OpenPageAsync("/console");
        Assert.False(home.ShowsText("Market day"));
        Assert.Single(await host.ListItemsAsync("/api/push/upcoming?seriesId=market"));
    }

    [Fact]
    public async Task Series_PlannedInAFormerTimeZone_MovesWhenTheSettingsChange()
    {
        var services = host.Factory.Services;
        var evening = new DateTimeOffset(2099, 1, 5, 18, 0, 0, TimeSpan.Zero);
        var message = new NewNotification("town", "Ferry", Everyone: true).ToCommand();
        await services
            .GetRequiredService<MessageSchedule>()
            .AddDatesAsync(
                "ferry",
                "ferry",
                message,
                SamplePlan.For([new(evening, evening.AddHours(1))], TimeZones.Find("Europe/London")),
                TestContext.Current.CancellationToken
            );

        services.GetRequiredService<Tables>().Signals.Publish([OrganisationStore.SignalName]);

        await Eventually.TrueAsync(async () =>
        {
            var date = Assert.Single(await host.ListItemsAsync("/api/push/upcoming?seriesId=ferry"));
            return (DateTimeOffset)date["due"]! == evening.AddHours(-1);
        });
    }

    [Fact]
    public async Task Staff_CanCreateAndEditAGroup_ButNotReuseItsName()
    {
        await using var page = await host.OpenPageAsync("/console/notifications/groups");
        await FillNewGroupAsync();
        await page.SubmitAsync();
        await FillNewGroupAsync();
        await page.SubmitExpectingErrorAsync("This group already exists.");
        await page.ClickAsync("Cancel");

        await page.ClickAsync("Parents 6/B");
        await page.ClickAsync("Add members");
        await page.FillAsync("User IDs", "ada\nomar");
        await page.SubmitAsync();
        page.ShouldShow("No one was added, because these users are already members.");
        await page.ClickAsync("omar");
        await page.ClickAndConfirmAsync("Remove", "Remove omar from the group Parents 6/B?");

        Assert.Equal(["ada", "grace"], page.GetTexts("tbody .row-link").Order(StringComparer.Ordinal));
        Assert.Equal(2, (int?)Assert.Single(await host.ListItemsAsync("/api/groups?search=Parents"))["members"]);

        await page.ClickAndConfirmAsync("Delete", "Delete the group Parents 6/B?");

        Assert.Equal("/console/notifications/groups", page.Path);
        Assert.Empty(await host.ListItemsAsync("/api/groups?search=Parents"));

        async Task FillNewGroupAsync()
        {
            await page.ClickAsync("New group");
            await page.FillAsync("Name", "Parents 6/B");
            await page.FillAsync("User IDs", "ada\ngrace\nomar");
        }
    }

    [Theory]
    [InlineData("m103, m104")]
    [InlineData("m103;m104")]
    [InlineData("m103\tMaisie")]
    public async Task Group_WithSeveralValuesOnALine_NamesTheLine(string line)
    {
        await using var page = await host.OpenPageAsync("/console/notifications/groups");
        await page.ClickAsync("New group");
        await page.FillAsync("Name", "Juniors");
        await page.FillAsync("User IDs", $"cn=ada,dc=org\n{line}");

        await page.SubmitExpectingErrorAsync("“m103");
    }

    [Fact]
    public async Task Group_DeletedInItsPanel_LeavesTheListAndClosesThePanel()
    {
        await host.PutAsync("/api/groups/choir/members", new { users = new[] { "noor" } });
        await using var page = await host.OpenPageAsync("/console/notifications/groups");

        await page.ClickAsync("choir");
        await page.ClickAndConfirmAsync("Delete", "Delete the group choir?");

        page.ShouldHaveNoRow("choir");
        Assert.Empty(page.GetTexts(".panel"));
    }

    [Fact]
    public async Task Notification_SentToAGroupWithoutDevices_ShowsWhyItWasNotDelivered()
    {
        await host.PutAsync("/api/groups/teachers/members", new { users = new[] { "lina", "tom" } });
        await using var page = await host.OpenPageAsync("/console/notifications/write");
        await page.SelectAsync("To", "Group teachers");
        await page.FillAsync("Title", "School closed");
        await page.FillAsync("Text", "No classes on Monday.");
        Assert.Equal(
            ["No classes on Monday.", "Members of this group: 2. Subscribed devices: 0."],
            page.GetTexts("[aria-labelledby=preview] p")
        );
        Assert.True(page.FindField("Send to all members of teachers").HasAttribute("required"));

        await page.SetCheckboxAsync("Send to all members of teachers");
        await page.SubmitAsync();

        Assert.Equal(["School closed"], page.GetTexts("h1"));
        await page.RefreshUntilAsync(() => page.GetDefinitionValue("Status") == "No device reached");
        await page.ClickAsync("lina");
        page.ShouldHaveRow("School closed", "No device was registered at the time.");
        Assert.Equal(
            "teachers",
            (string?)Assert.Single(await host.ListItemsAsync("/api/push/messages?search=School"))["group"]
        );
    }
}
