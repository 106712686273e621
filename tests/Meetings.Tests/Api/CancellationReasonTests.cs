namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class CancellationReasonTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null)]
    [InlineData("application/json")]
    [InlineData("application/x-www-form-urlencoded")]
    public async Task Cancel_WithoutABody_StillWorks(string? contentType)
    {
        var meeting = await api.CreateMeetingAsync();
        using var empty = contentType is null ? null : new StringContent("", Encoding.UTF8, contentType);

        using var response = await api.AdminClient.PostAsync(
            $"/api/meetings/{meeting["guid"]}/cancel",
            empty,
            Cancellation
        );

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    [Fact]
    public async Task Cancel_WithReasons_ShowsTheFirstValidOneOnTheJoinPage()
    {
        var meeting = await api.CreateMeetingAsync();

        Assert.Equal(HttpStatusCode.BadRequest, await CancelAsync(new string('x', 251)));
        Assert.Equal(HttpStatusCode.NoContent, await CancelAsync("Snow <b>"));
        Assert.Equal(HttpStatusCode.NoContent, await CancelAsync("Rain"));

        using var page = await api.RequestJoinLinkAsync(meeting["join_user_url"]!);
        Assert.Equal(HttpStatusCode.Gone, page.StatusCode);
        Assert.Contains("Snow &lt;b&gt;", await page.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);

        async Task<HttpStatusCode> CancelAsync(string reason)
        {
            var path = $"/api/meetings/{meeting["guid"]}/cancel";
            using var response = await api.AdminClient.PostAsJsonAsync(path, new { reason }, Cancellation);
            return response.StatusCode;
        }
    }
}
