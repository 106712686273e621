using Actors.ApiKit.Simulation;

namespace Actors.Platform.Tests.Hosting;

public sealed class HostClockTests
{
    private readonly HostClock _clock = new(new DateTimeOffset(2027, 6, 14, 8, 0, 0, TimeSpan.Zero));

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task SettleAsync_AfterRequestsAndADay_HasRunOutboxesAndReminders()
    {
        using var mailboxes = new Mailboxes(_clock);
        await using var server = await ApiServer.StartAsync(_clock.AddTo, mailboxes.Settings);
        using var staff = server.CreateClient();
        var ticket = new { data = new { name = "Ada" }, metadata = new { email = "ada@example.org" } };
        await staff.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation);
        await staff.PostAsJsonAsync("/api/campaigns/fair/certificates", ticket, Cancellation);
        await staff.PostAsJsonAsync(
            "/api/campaigns/fair/mailing",
            new { subject = "Ticket", text = "Hello" },
            Cancellation
        );

        await _clock.SettleAsync();

        Assert.Equal("ada@example.org", Assert.Single(mailboxes.All).To);

        await staff.PutAsJsonAsync("/api/permits/reminders", new { isEnabled = true }, Cancellation);
        var permit = new
        {
            lastName = "Kahn",
            email = "bob@example.org",
            starts = "2027-06-01",
            ends = "2027-06-20",
        };
        await staff.PostAsJsonAsync("/api/permits", permit, Cancellation);
        await _clock.SettleAsync();
        Assert.Empty(mailboxes.To("bob@example.org"));

        await _clock.AdvanceAsync(TimeSpan.FromDays(1));

        Assert.Single(mailboxes.To("bob@example.org"));
    }

    [Fact]
    public async Task JumpTo_PastATimeOut_DoesNotExpireIt()
    {
        using var source = new CancellationTokenSource(TimeSpan.FromMinutes(10), _clock);
        var work = new TaskCompletionSource();
        var wait = work.Task.WaitAsync(TimeSpan.FromMinutes(10), _clock, Cancellation);
        var delay = Task.Delay(TimeSpan.FromMinutes(20), _clock, Cancellation);

        _clock.JumpTo(_clock.GetUtcNow().AddHours(1));
        await delay;
        work.SetResult();

        await wait;
        Assert.False(source.IsCancellationRequested);
    }

    [Fact]
    public async Task Delay_OfAFewSeconds_MovesTheClockToItsEnd()
    {
        var end = _clock.GetUtcNow().AddSeconds(3);

        await Task.Delay(TimeSpan.FromSeconds(3), _clock, Cancellation);

        Assert.Equal(end, _clock.GetUtcNow());
    }
}
