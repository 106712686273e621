using System.IO.Compression;
using Actors.Organisations;

namespace Actors.Tallying.Tests.Api;

/// <summary>Uses an event's public pages as a visitor without scripts does.</summary>
[Collection(nameof(ConsoleHost))]
public sealed class EventPublicPageTests(ConsoleHost host, SharedApiFactory withoutMail) : IDisposable
{
    private readonly PublishedTalk _talk = new(host.Factory);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _talk.Dispose();

    [Fact]
    public async Task Page_WithItsStylesAndIcons_HasNoScriptAndFitsItsBudget()
    {
        const int MaxGzippedBytes = 6_000;
        var page = await _talk.PublishAsync(PublishedTalk.Defaults with { Questions = [new("Diet <script>")] });

        using var compressed = new MemoryStream();
        foreach (var path in (string[])[_talk.Path, "/_ticket/event.css", "/_ticket/icons.svg", "/brand/theme.css"])
        {
            await using var gzip = new GZipStream(compressed, CompressionLevel.Optimal, leaveOpen: true);
            await gzip.WriteAsync(await _talk.Visitor.GetByteArrayAsync(path.ToUri(), Cancellation), Cancellation);
        }

        Assert.InRange(compressed.Length, 1, MaxGzippedBytes);
        Assert.Empty(page.Document.Scripts);
        Assert.Equal("Bring a <script>", page.Document.QuerySelector(".description")!.TextContent);
    }

    [Fact]
    public async Task Page_ThatTakesNoSignUps_SaysWhyAlsoToAnOldForm()
    {
        var form = await _talk.PublishAsync();
        var now = TimeProvider.System.GetUtcNow();
        (SignUpSettings Settings, string Heading)[] cases =
        [
            (new(IsPublished: true, OpensAt: now.AddDays(1)), "Sign-up is not open yet"),
            (new(IsPublished: true, ClosesAt: now.AddDays(-1)), "Sign-up is closed"),
            (new(IsPublished: true, Limit: 0, HasWaitingList: false), "This event is full"),
        ];
        foreach (var (settings, heading) in cases)
        {
            await _talk.SaveAsync(settings);

            var refused = await form.PressAsync("Sign up", ("name", "Ada"), ("email", "ada@example.org"));

            Assert.Equal((HttpStatusCode.Conflict, heading), (refused.Status, refused.Heading));
            Assert.Empty((await _talk.OpenAsync(_talk.Path)).Document.Forms);
        }
    }

    [Fact]
    public async Task Page_WithoutAMailServer_HasNoForm()
    {
        using var talk = new PublishedTalk(withoutMail);

        Assert.Equal("Temporarily unavailable", (await talk.PublishAsync()).Heading);
        Assert.Empty((await talk.OpenAsync($"{talk.Path}/lost-ticket")).Document.Forms);
    }

    [Theory]
    [InlineData(true, true, "2090-03-16", true)]
    [InlineData(true, false, "2090-03-16", false)]
    [InlineData(false, true, "2090-03-16", false)]
    [InlineData(true, true, "2020-03-16", false)]
    public async Task StartPage_ForAnEvent_ListsItOnlyIfChosenAndUpcoming(
        bool isPublished,
        bool isListed,
        string day,
        bool expected
    )
    {
        await _talk.PublishAsync(new(isPublished, isListed), day);

        var page = await _talk.OpenAsync("/");

        Assert.Equal(HttpStatusCode.OK, page.Status);
        var link = page.Document.QuerySelector($"a[href='{_talk.Path}']");
        Assert.Equal(expected ? "Poetry <script>" : null, link?.TextContent);
    }

    [Fact]
    public async Task Form_SentTwiceAndThenCorrected_StoresEachVersionOnce()
    {
        var form = await (await _talk.PublishAsync()).FollowAsync("Français");

        foreach (var address in (string[])["typo", "typo", "ada"])
        {
            var sent = await form.PressAsync("S’inscrire", ("name", "Zoé Roy"), ("email", _talk.GetEmail(address)));
            Assert.Equal("fr", sent.Document.DocumentElement.GetAttribute("lang"));
        }

        Assert.Equal(
            ["Zoé Roy fr", "Zoé Roy fr"],
            (await _talk.ListAsync()).Select(row => $"{row.Name} {row.Language}")
        );
    }

    [Fact]
    public async Task Form_AfterItsQuestionChanged_IsShownAgain()
    {
        var form = await _talk.PublishAsync(PublishedTalk.Defaults with { Questions = [new("Vegan?")] });
        await _talk.SaveAsync(PublishedTalk.Defaults with { Questions = [new("May we film you?")] });

        var again = await form.PressAsync("Sign up", ("name", "Ada"), ("email", "a@example.org"), ("answer1", "Yes"));

        Assert.Equal((HttpStatusCode.Conflict, "Ada"), (again.Status, again.GetValue("name")));
        Assert.Empty(await _talk.ListAsync());
    }

    [Fact]
    public async Task Cancel_WithAWaitingList_PassesThePlaceOnUntilItIsAccepted()
    {
        await _talk.PublishAsync(PublishedTalk.Defaults with { Limit = 1 });
        var ticket = await _talk.ConfirmAsync(await _talk.SubmitAsync("ada"));
        string[] links = [await _talk.SubmitAsync("bob"), await _talk.SubmitAsync("cy"), await _talk.SubmitAsync("di")];
        foreach (var link in links)
        {
            Assert.Equal("You are on the waiting list", (await _talk.ConfirmAsync(link)).Heading);
        }

        await (await _talk.OpenAsync(links[0])).PressAsync("Leave the waiting list");
        var question = await ticket.FollowAsync("Cancel this ticket");
        await question.PressAsync("Cancel this ticket");
        var cancelled = await question.PressAsync("Cancel this ticket");
        await (await _talk.OpenAsync(links[1])).PressAsync("Decline");
        var accepted = await (await _talk.OpenAsync(links[2])).PressAsync("Accept");

        Assert.Equal((HttpStatusCode.Gone, "This ticket has been cancelled"), (cancelled.Status, cancelled.Heading));
        Assert.Equal("This link has expired", (await _talk.OpenAsync(links[1])).Heading);
        Assert.Equal($"{_talk.Path}?language=en", cancelled.GetLink("Sign up again"));
        Assert.DoesNotContain("other tickets", question.Html, StringComparison.Ordinal);
        Assert.NotNull(accepted.Document.GetElementById("qr-code"));
    }

    [Theory]
    [InlineData(false, "The attendee cancelled this ticket.")]
    [InlineData(true, "This ticket is revoked.")]
    public async Task Cancel_ByTheAttendeeOrStaff_TellsBothWhoDidIt(bool byStaff, string note)
    {
        await _talk.PublishAsync();
        var link = (await _talk.ConfirmAsync(await _talk.SubmitAsync("ada"))).GetLink("Cancel this ticket");
        var question = await _talk.OpenAsync(link);
        var route = _talk.GetTicketRoute(link);
        if (byStaff)
        {
            await host.PostAsync($"{route}/revoke", new { });
        }

        var gone = await question.PressAsync("Cancel this ticket");

        Assert.Equal(byStaff, gone.Html.Contains("contact the organiser", StringComparison.Ordinal));
        Assert.NotNull(gone.Document.QuerySelector(".contact"));
        await using var page = await host.OpenPageAsync(
            $"/console/campaigns/{_talk.Slug}/people/{route.Split('/')[^1]}"
        );
        await page.WaitUntilAsync(() => page.ShowsText(note));
        Assert.Equal(!byStaff, page.ShowsText("Cancelled by the attendee"));
    }

    [Fact]
    public async Task Form_NotConfirmed_IsListedInTheConsoleWithOrWithoutAHold()
    {
        await _talk.PublishAsync(PublishedTalk.Defaults with { Limit = 1 });
        await _talk.SubmitAsync("Ivy");
        await _talk.SubmitAsync("Tom");
        await using var page = await host.OpenPageAsync($"/console/campaigns/{_talk.Slug}/sign-up");

        page.ShouldShow("await confirmation, or were refused");
        await page.ClickAndConfirmAsync("Remove", "Remove the sign-up of Ivy", within: "Ivy");

        page.ShouldHaveRow(_talk.GetEmail("Tom"));
        Assert.Equal("Tom", Assert.Single(await _talk.ListAsync()).Name);
    }

    [Fact]
    public async Task Confirmation_WithoutAHold_PromisesNoPlaceAndNoTimeAfterTheEvent()
    {
        await _talk.PublishAsync();
        var services = host.Factory.Services;
        var rules = await services.GetRequiredService<EntryRulesLookup>().GetCurrentAsync(_talk.Slug);
        var writer = new SignUpNoticeWriter(
            services.GetRequiredService<OrganisationProvider>().Current,
            "",
            "Talk",
            rules
        );
        var end = EventHours.GetEventWindow(rules)?.Until ?? default;
        var to = new SignUpRecipient(_talk.Slug, Guid.NewGuid(), "ada@example.org", "en");

        var text = writer.Write(new(SignUpNoticeKind.Confirmation, to, "/link", end.AddHours(20))).Text;

        Assert.Contains("No place is reserved", text, StringComparison.Ordinal);
        Assert.Contains(new RuleSentences(rules, Language.English).FormatDateTime(end), text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Cancel_OnTheBookingPageOfAnUnpublishedEvent_CancelsOnlyTheSelectedTicket()
    {
        await _talk.PublishAsync();
        var booking = await _talk.ConfirmAsync(await _talk.SubmitAsync("ada", places: "3"));
        await _talk.SaveAsync(new());
        var question = await booking.FollowAsync("Cancel tickets");

        var empty = await question.PressAsync("Cancel");
        var done = await question.PressAsync("Cancel", ("ticket", question.GetValue("ticket")!));

        Assert.Equal(HttpStatusCode.BadRequest, empty.Status);
        Assert.Equal(2, (await done.FollowAsync("Back")).Document.QuerySelectorAll("a[href^='/ticket/']").Length);
    }
}
