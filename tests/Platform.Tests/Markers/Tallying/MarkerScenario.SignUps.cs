namespace Actors.ApiKit;

internal sealed partial class MarkerScenario
{
    private const string Talk = "talk";

    /// <summary>Gives each user a sign-up with a ticket, one on the waiting list and an unconfirmed one.</summary>
    private async Task PlantSignUpsAsync()
    {
        await PutAsync($"/api/campaigns/{Talk}", new { name = "Talk" });
        var settings = new
        {
            isPublished = true,
            limit = Users.Length,
            questions = new[] { new { text = "Access needs" } },
        };
        await PutAsync($"/api/campaigns/{Talk}/sign-up", settings);
        foreach (var kind in (string[])["booked", "waiting", "unconfirmed"])
        {
            foreach (var person in Users)
            {
                var link = await SignUpAsync(person, kind);
                if (kind != "unconfirmed")
                {
                    using var response = await _visitor.PostAsync(
                        link.PathAndQuery.ToUri(),
                        content: null,
                        Cancellation
                    );
                    Assert.True(response.StatusCode < HttpStatusCode.BadRequest, $"{response.StatusCode}");
                }
            }
        }
    }

    /// <returns>The link in the email that asks for a confirmation.</returns>
    private async Task<Uri> SignUpAsync(MarkedPerson person, string kind)
    {
        var address = person.MarkEmail($"{kind}signupemail");
        using var form = new FormUrlEncodedContent([
            new("name", person.Mark($"{kind}signupname")),
            new("email", address),
            new("answer1", person.Mark($"{kind}signupanswer")),
        ]);
        await PostAsVisitorAsync($"/events/{Talk}", form);
        var lines = (await WaitForMailTextAsync(address)).Split('\n', StringSplitOptions.TrimEntries);
        return new Uri(lines.Single(line => line.Contains("/sign-ups/", StringComparison.Ordinal)));
    }
}
