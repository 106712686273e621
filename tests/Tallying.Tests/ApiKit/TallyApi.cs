namespace Actors.ApiKit;

/// <summary>A running API with helpers for check-in tests.</summary>
public class TallyApi : ApiFactory
{
    /// <summary>Creates a campaign with a unique slug, so that tests do not interfere with each other.</summary>
    public async Task<TallyCampaign> NewCampaignAsync()
    {
        var campaign = new TallyCampaign(this, $"c{Guid.NewGuid():N}");
        using var response = await campaign.StaffClient.PutAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}".ToUri(),
            new { name = "The fair" },
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return campaign;
    }

    /// <summary>Creates a client whose token has the given scopes for one campaign only.</summary>
    public async Task<HttpClient> CreateLimitedClientAsync(string campaign, params string[] scopes)
    {
        using var admin = CreateClientWithToken();
        string[] campaigns = [campaign];
        using var response = await admin.PostAsJsonAsync(
            "/api/tokens".ToUri(),
            new
            {
                name = $"staff of {campaign}",
                scopes,
                campaigns,
            },
            TestContext.Current.CancellationToken
        );
        Assert.Equal(HttpStatusCode.Created, response.StatusCode);
        return CreateClientWithToken((string)(await response.ReadJsonAsync())["token"]!);
    }
}
