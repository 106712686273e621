namespace Actors.ApiKit;

/// <summary>A ticket with the link that its attendee would receive.</summary>
public sealed record TestTicket(string Uuid, Uri Page, string QrText, string Code)
{
    public static async Task<TestTicket> IssueAsync(TallyCampaign campaign, string name, string? email = null)
    {
        var uuid = await campaign.NewCertificateAsync(
            new { data = new { name }, metadata = new { email = email ?? "" } }
        );
        return await LoadAsync(campaign, uuid);
    }

    public static async Task<TestTicket> LoadAsync(TallyCampaign campaign, string uuid)
    {
        var response = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            $"/qrcode/{campaign.Slug}/get-certificate/{uuid}",
            TestContext.Current.CancellationToken
        );
        var data = response!["data"]!;
        return new(uuid, new Uri((string)data["ticket_url"]!), (string)data["qrcode_text"]!, (string)data["code"]!);
    }

    public Uri GetFileUrl(string file) => new($"{Page.GetLeftPart(UriPartial.Path)}/{file}{Page.Query}");
}
