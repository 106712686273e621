namespace Actors.Meetings.Tests.Api;

[Collection(MeetingCollection.Name)]
public sealed class InvitationAddressTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("jo@xn--mller-kva.example")]
    [InlineData("Jo <jo@example.org>")]
    public async Task Invitation_ToAnyValidEmailAddress_IsQueued(string email)
    {
        var meeting = await api.CreateMeetingAsync();

        var link = new
        {
            id = "jo",
            name = "Jo",
            email,
            invite = true,
        };
        using var response = await api.AdminClient.PostAsJsonAsync($"{meeting["url"]}links", link, Cancellation);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var attendance = await api.AdminClient.GetFromJsonAsync<JsonNode>($"{meeting["url"]}attendance", Cancellation);
        Assert.Single(attendance!["data"]!["invitations"]!.AsArray());
    }
}
