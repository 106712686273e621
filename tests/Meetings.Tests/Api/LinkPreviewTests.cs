namespace Actors.Meetings.Tests.Api;

/// <summary>Tests the requests that open a join link without a person who wants to join.</summary>
[Collection(MeetingCollection.Name)]
public sealed class LinkPreviewTests(MeetingApi api)
{
    private const string Browser = "User-Agent: Mozilla/5.0 (Windows NT 10.0; rv:140.0) Gecko/20100101 Firefox/140.0";
    private const string French = "Accept-Language: fr";

    [Theory]
    [InlineData("HEAD", "Accept: */*")]
    [InlineData("GET", "Sec-Purpose: prefetch;prerender")]
    [InlineData("GET", "X-Moz: prefetch")]
    [InlineData("GET", "Sec-Fetch-Mode: no-cors")]
    [InlineData("GET", "User-Agent: WhatsApp/2.23.20.0")]
    [InlineData("GET", "User-Agent: TelegramBot (like TwitterBot)")]
    [InlineData("GET", "User-Agent: Microsoft Office Word 2014")]
    [InlineData("GET", Browser)]
    public async Task AnyLink_WhenInspected_StartsNothingUntilTheButtonIsPressed(string method, string header)
    {
        var meeting = await api.CreateMeetingAsync();
        var body = new { id = "marie", name = "Marie" };
        var link = (await api.PostAsync($"{meeting["url"]}links", body))!;
        JsonNode[] urls = [link["url"]!, meeting["join_user_url"]!, meeting["join_agent_url"]!];
        await api.StandaloneBbb.EndAsync((string)meeting["guid"]!);

        foreach (var url in urls)
        {
            Assert.Equal(HttpStatusCode.OK, await SendAsync(method, url, header));
        }

        Assert.False(api.StandaloneBbb.Conferences.ContainsKey((string)meeting["guid"]!));
        Assert.Null((await api.PostAsync($"{meeting["url"]}links", body))!["first_used"]);
        foreach (var url in urls)
        {
            Assert.Equal(HttpStatusCode.Redirect, await SendAsync("POST", url, header));
        }
    }

    [Fact]
    public async Task Browser_FromAnotherSite_NeedsTheButtonOnlyForAnEmailedLink()
    {
        var meeting = await api.CreateMeetingAsync();
        var url = (await api.PostAsync($"{meeting["url"]}links", new { id = "marie", name = "Marie" }))!["url"]!;

        Assert.Equal(HttpStatusCode.OK, await SendAsync("GET", url, Browser, French));
        Assert.Equal(HttpStatusCode.Redirect, await SendAsync("GET", url, Browser, "Sec-Fetch-Site: same-origin"));
        Assert.Equal(HttpStatusCode.Redirect, await SendAsync("GET", url, "User-Agent: python-requests/2.32"));
        Assert.Equal(HttpStatusCode.Redirect, await SendAsync("GET", meeting["join_user_url"]!, Browser, French));
    }

    private async Task<HttpStatusCode> SendAsync(string method, JsonNode url, params string[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), (string)url!);
        foreach (var parts in headers.Select(header => header.Split(": ", 2)))
        {
            request.Headers.TryAddWithoutValidation(parts[0], parts[1]);
        }

        using var response = await api.AnonymousClient.SendAsync(request, TestContext.Current.CancellationToken);
        return response.StatusCode;
    }
}
