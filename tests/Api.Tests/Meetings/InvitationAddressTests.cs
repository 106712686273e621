namespace Actors.Api.Tests.Meetings;

[Collection(MeetingCollection.Name)]
public sealed class InvitationAddressTests(MeetingApi api)
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("jo@xn--mller-kva.example")]
    [InlineData("Jo <jo@example.org>")]
    public async Task Invite_WithAnAddressThatPassesValidation_IsQueued(string email)
    {
        var meeting = await api.CreateAsync();

        var link = new
        {
            id = "jo",
            name = "Jo",
            email,
            invite = true,
        };
        using var response = await api.Admin.PostAsJsonAsync($"{meeting["url"]}links", link, Stop);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        var attendance = await api.Admin.GetFromJsonAsync<JsonNode>($"{meeting["url"]}attendance", Stop);
        Assert.Single(attendance!["data"]!["invitations"]!.AsArray());
    }
}
