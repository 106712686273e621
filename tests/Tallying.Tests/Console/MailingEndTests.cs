using Actors.Api.StaffConsole.Tallying.Mail;

namespace Actors.Tallying.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class MailingEndTests(ConsoleHost host)
{
    [Theory]
    [InlineData(-1, false)]
    [InlineData(1, true)]
    public async Task Estimate_AroundTheEventsStart_WarnsOnlyIfItIsLater(int hoursAfterStart, bool warns)
    {
        var start = new DateTimeOffset(2037, 1, 5, 9, 0, 0, TimeSpan.Zero);

        await using var page = await host.RenderAsync<MailingEnd>(note =>
            note.Add(x => x.At, start.AddHours(hoursAfterStart)).Add(x => x.NeededBy, start)
        );

        page.ShouldShow("Estimated end of sending");
        Assert.Equal(warns, page.ShowsText("too late for the event"));
    }
}
