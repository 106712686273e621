namespace Actors.Tallying.Tests.Api;

public sealed class PassReminderTests(MailFixture shared) : IClassFixture<MailFixture>, IAsyncLifetime
{
    private Pool _pool = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        shared.Api.Settings["Public:Language"] = "en";
        _pool = await Pool.OpenAsync(shared.Api, shared.Api.Clock);
        await PassDaysAsync(1);
    }

    public async ValueTask DisposeAsync()
    {
        // The next test moves the same clock.
        await _pool.Campaign.PutAsync("/archive", new { isArchived = true });
        _pool.Dispose();
    }

    [Fact]
    public async Task Reminders_OnceSwitchedOn_GoOnlyToPassesThatWouldLapse()
    {
        var due = await _pool.IssueAsync("Ada", "season", days: 20, locale: "fr");
        var renewed = await _pool.IssueAsync("Bo", "season", days: 20);
        await _pool.RenewAsync(renewed, days: 385);
        await _pool.PostAsync($"{await _pool.IssueAsync("Cy", "season", days: 20)}/revoke");
        var usedUp = await _pool.IssueAsync("Di", "card", days: 20);
        await _pool.PostAsync($"{usedUp}/check-in");
        await _pool.PostAsync($"{usedUp}/check-in");
        var blocked = await _pool.IssueAsync("Ed", "season", days: 20);
        using var blocking = await _pool.Campaign.StaffClient.PatchAsJsonAsync(
            _pool.GetUri(blocked),
            new { blocked = true },
            Cancellation
        );
        await _pool.IssueAsync("Flo", "single", days: 20);
        await _pool.IssueAsync("Gus", "season", days: -1);
        await PassDaysAsync(1);
        Assert.Empty(await ListStatesAsync(due));
        Assert.Equal(1, await CountDueAsync());

        await SwitchOnAsync();
        await shared.Api.Clock.AdvanceAsync(TimeSpan.FromMinutes(10));
        Assert.Equal(["planned"], await ListStatesAsync(due));
        await PassDaysAsync(1);

        var mail = await shared.ReadMailAsync();
        Assert.StartsWith("Pool", (string?)mail["subject"], StringComparison.Ordinal);
        Assert.Contains("Bonjour Ada", (string?)mail["text"], StringComparison.Ordinal);
        Assert.Contains("Come to desk 4.", (string?)mail["text"], StringComparison.Ordinal);
        Assert.Equal(["sent"], await ListStatesAsync(due));
        Assert.Equal(["planned"], await ListStatesAsync(renewed));
        Assert.Empty(await ListStatesAsync(usedUp));
        Assert.Empty(await ListStatesAsync(blocked));
        Assert.Equal(0, await CountDueAsync());
    }

    [Fact]
    public async Task Reminder_IsSentOncePerEnd_ThroughAReplacementAndAShortRenewal()
    {
        var pass = await _pool.IssueAsync("Ada", "season", days: 4);
        await SwitchOnAsync();
        await PassDaysAsync(1);
        await shared.ReadMailAsync();

        await _pool.PostAsync($"{pass}/replace");
        await PassDaysAsync(1);
        Assert.Equal(["sent"], await ListStatesAsync(pass));

        await _pool.RenewAsync(pass, days: 12);
        var lastDay = Language.English.FormatLongDate(_pool.Today.AddDays(12));
        await PassDaysAsync(1);
        Assert.Equal(["sent", "planned"], await ListStatesAsync(pass));
        await PassDaysAsync(7);

        Assert.Equal($"Pool: your pass expires on {lastDay}", (string?)(await shared.ReadMailAsync())["subject"]);
        Assert.Equal(["sent", "sent"], await ListStatesAsync(pass));
    }

    [Fact]
    public async Task Reminders_OfAnArchivedEvent_AreNotSent()
    {
        var pass = await _pool.IssueAsync("Ada", "season", days: 10);
        await SwitchOnAsync();

        await _pool.Campaign.PutAsync("/archive", new { isArchived = true });
        await PassDaysAsync(1);

        Assert.Empty(await ListStatesAsync(pass));
        Assert.Equal(0, await CountDueAsync());
    }

    [Fact]
    public async Task Reminder_PassRenewedWhileItsEmailWaits_IsRecalled()
    {
        var pass = await _pool.IssueAsync("Ada", "season", days: 10);
        var holder = Guid.Parse(pass.Split('/')[^1]);
        var key = PassReminderStore.GetKey(_pool.Campaign.Slug, holder);
        var lastDay = _pool.Today.AddDays(10);
        var mail = new OutgoingMail($"{PassReminderStore.Table.GetMailIdPrefix(key)}{lastDay:O}", [], "", "");
        var waiting = new WaitingMail("row", mail, shared.Api.Clock.GetUtcNow());
        var reminders = shared.Api.Services.GetRequiredService<PassReminders>();
        await shared
            .Api.Services.GetRequiredService<Tables>()
            .WriteAsync(
                "INSERT INTO tally_pass_reminder VALUES (@key, @ends, @ends, 1, 'ada@example.org', 'row')",
                new { key, ends = lastDay.DayNumber },
                Cancellation
            );
        Assert.NotNull(await reminders.ReviewAsync(waiting, Cancellation));

        await _pool.RenewAsync(pass, days: 375);

        Assert.Null(await reminders.ReviewAsync(waiting, Cancellation));
        Assert.Empty(await ListStatesAsync(pass));
    }

    [Fact]
    public async Task Erasure_OfAHolderWhoWasReminded_LeavesNoReminder()
    {
        var pass = await _pool.IssueAsync("Ada", "season", days: 10);
        await SwitchOnAsync();
        await PassDaysAsync(1);
        await shared.ReadMailAsync();

        await _pool.PostAsync($"{pass}/erasure");
        await shared.Api.Clock.SettleAsync();

        Assert.Empty(await ListStatesAsync(pass));
    }

    private Task SwitchOnAsync() =>
        _pool.Campaign.PutAsync("/pass-reminders", new { isEnabled = true, instructions = "Come to desk 4." });

    /// <summary>Moves the clock to a time after the daily run.</summary>
    private Task PassDaysAsync(int days) =>
        shared.Api.Clock.AdvanceToAsync(Pool.GetTime(_pool.Today.AddDays(days), hour: 10));

    private async Task<int> CountDueAsync() => (int)(await _pool.Campaign.GetAsync("/pass-reminders"))["due"]!;

    private async Task<IEnumerable<string>> ListStatesAsync(string ticket)
    {
        var reminders = (await _pool.Campaign.GetAsync($"{ticket}/pass"))["reminders"]?.AsArray() ?? [];
        return reminders.Select(reminder => (string)reminder!["state"]!);
    }
}
