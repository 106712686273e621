using System.Text.RegularExpressions;

namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the page on which a join ends if BigBlueButton refuses it.</summary>
[Collection(MeetingCollection.Name)]
public sealed class JoinRefusalTests(MeetingApi api) : IDisposable
{
    private readonly HttpClient _browser = new()
    {
        BaseAddress = api.Server.BaseAddress,
        DefaultRequestHeaders = { { "Accept", "text/html" }, { "Accept-Language", "en" } },
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _browser.Dispose();
        api.StandaloneBbb.Refuse = (_, _) => null;
    }

    [Theory]
    [InlineData("maxParticipantsReached", "is full")]
    [InlineData("meetingForciblyEnded", "has just ended")]
    [InlineData("mismatchCreateTimeParam", "has just ended")]
    [InlineData("guestDeniedAccess", "not let in")]
    [InlineData("invalidMeetingIdentifier", "The fault is with the video service")]
    [InlineData("somethingNew", "The fault is with the video service")]
    public async Task SharedLink_Refused_EndsOnOurPageWithTheSameLink(string key, string expected)
    {
        var meeting = await api.CreateMeetingAsync();
        var link = new Uri($"{meeting["join_user_url"]}?fullName=Zo%C3%A9%20%26%20Ada");
        RefuseJoins(key);

        using var response = await _browser.GetAsync(link, Cancellation);

        var html = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.Contains(expected, html, StringComparison.Ordinal);
        Assert.DoesNotContain(key, html, StringComparison.Ordinal);
        Assert.Equal(link.PathAndQuery, FindRetryUrl(html));
    }

    [Fact]
    public async Task SingleUseLink_Refused_StillWorksInThatBrowserOnly()
    {
        var meeting = await api.CreateMeetingAsync();
        var guest = new
        {
            id = "m",
            name = "Marie",
            locale = "de",
            use = "single",
        };
        var link = new Uri((string)(await api.PostAsync($"{meeting["url"]}links/", guest))!["url"]!);
        var key = link.Segments[^1].TrimEnd('/');
        RefuseJoins("maxParticipantsReached");

        using var forwarding = await _browser.PostAsync(link.AbsoluteUri.TrimEnd('/').ToUri(), null, Cancellation);
        var joinUrl = forwarding.Headers.GetValues("Refresh").Single()["0;url=".Length..];
        using var refusal = await _browser.GetAsync(joinUrl.ToUri(), Cancellation);
        var html = await refusal.Content.ReadAsStringAsync(Cancellation);
        _browser.DefaultRequestHeaders.Add("X-Meeting-Link", key);
        using var lobby = await _browser.GetAsync($"/api/meetings/{meeting["guid"]}/lobby".ToUri(), Cancellation);
        using var retry = await _browser.PostAsync(FindRetryUrl(html).ToUri(), null, Cancellation);
        using var stranger = await api.AnonymousClient.PostAsync(link, null, Cancellation);

        Assert.DoesNotContain(key, joinUrl, StringComparison.Ordinal);
        Assert.Contains("<html lang=\"de\"", html, StringComparison.Ordinal);
        Assert.Equal(
            (HttpStatusCode.OK, HttpStatusCode.OK, HttpStatusCode.Gone),
            (lobby.StatusCode, retry.StatusCode, stranger.StatusCode)
        );
    }

    [Fact]
    public async Task Join_ClientHasItsOwnPageForRefusals_KeepsIt()
    {
        var meeting = await api.CreateMeetingAsync(
            new
            {
                name = "RDV",
                idempotent_id = MeetingApi.NewIdempotentId(),
                join_user_parameters = new { errorRedirectUrl = "https://portal.example.org/sorry" },
            }
        );
        RefuseJoins("maxParticipantsReached");

        using var redirect = await api.RequestJoinLinkAsync(meeting["join_user_url"]!);
        using var refusal = await api.AnonymousClient.GetAsync(redirect.Headers.Location, Cancellation);

        Assert.Equal("https://portal.example.org/sorry", refusal.Headers.Location!.GetLeftPart(UriPartial.Path));
    }

    [Theory]
    [InlineData("""[{"key":"Call 0899","message":"Call 0899"}]""", HttpStatusCode.BadGateway)]
    [InlineData("Call 0899", HttpStatusCode.NotFound)]
    [InlineData("[null]", HttpStatusCode.NotFound)]
    [InlineData("""[{"key":1}]""", HttpStatusCode.NotFound)]
    [InlineData("", HttpStatusCode.NotFound)]
    public async Task Page_OpenedByAStranger_HasNeitherTheirTextNorALink(string errors, HttpStatusCode expected)
    {
        var meeting = await api.CreateMeetingAsync();
        var url = $"/meeting/{meeting["guid"]}/refused?errors={Uri.EscapeDataString(errors)}";

        using var response = await _browser.GetAsync(url.ToUri(), Cancellation);

        var html = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.Equal((expected, ""), (response.StatusCode, FindRetryUrl(html)));
        Assert.DoesNotContain("Call 0899", html, StringComparison.Ordinal);
    }

    private static string FindRetryUrl(string html) =>
        WebUtility.HtmlDecode(
            Regex.Match(html, "action=\"(?<url>[^\"]*)\"", RegexOptions.NonBacktracking).Groups["url"].Value
        );

    private void RefuseJoins(string key) => api.StandaloneBbb.Refuse = (call, _) => call is "join" ? key : null;
}
