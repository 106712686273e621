using Actors.Privacy;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a search result and an export have no data of the other people of a booking or a form.</summary>
public sealed class OwnDataExportTests : IAsyncDisposable
{
    private readonly TallyApi _api = new()
    {
        Settings =
        {
            ["Mail:Enabled"] = "false",
            ["Mail:Host"] = "mail.example.org",
            ["Mail:From"] = "desk@example.org",
        },
    };

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _api.DisposeAsync();

    [Theory]
    [InlineData("Sam Wirt", false, false)]
    [InlineData("Sam Wirt", true, false)]
    [InlineData("Jo Falk", false, true)]
    [InlineData("Jo Falk", true, true)]
    public async Task Attendee_WhoseTicketWentToTheBuyer_HasThatAddressOnlyAsTheBuyer(
        string name,
        bool isOnTicket,
        bool isBuyer
    )
    {
        using var campaign = await _api.NewCampaignAsync();
        var buyerEmail = $"{Guid.NewGuid():N}@example.org";
        var id = Guid.NewGuid();
        var tickets = new[]
        {
            new
            {
                id,
                name,
                email = isOnTicket ? buyerEmail : null,
            },
        };
        using var response = await campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{campaign.Slug}/bookings",
            new
            {
                buyerName = "Jo Falk",
                buyerEmail,
                tickets,
                send = true,
            },
            Cancellation
        );
        response.EnsureSuccessStatusCode();

        var found = Assert.Single(await GetHandler("attendee").FindAsync(new($"{id}"), Cancellation));
        var sections = (await GetHandler("attendee").ExportAsync(found.Id, Cancellation))!;

        Assert.Single(sections.Single(section => section.Name == "emails").Items);
        Assert.Equal(isBuyer, found.Identifiers.Contains(buyerEmail, StringComparer.Ordinal));
        Assert.Equal(isBuyer, JoinValues(sections).Contains(buyerEmail, StringComparison.Ordinal));
    }

    [Fact]
    public async Task SignUp_WithACompanion_DoesNotNameHer()
    {
        using var campaign = await _api.NewCampaignAsync();
        var grain = _api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(campaign.Slug);
        await grain.SaveSettingsAsync(new(IsPublished: true), "https://example.org");
        var form = SignUpForms.Create(places: 2) with { OtherNames = ["Bo Kern"] };
        await grain.SubmitAsync(form);

        var export = JoinValues(
            (await GetHandler("sign-up").ExportAsync($"{campaign.Slug}:{form.Id:N}", Cancellation))!
        );

        Assert.Contains(form.Name, export, StringComparison.Ordinal);
        Assert.DoesNotContain("Bo Kern", export, StringComparison.Ordinal);
    }

    private static string JoinValues(IEnumerable<PersonalDataSection> sections) =>
        string.Join(
            ' ',
            sections.SelectMany(section => section.Items).SelectMany(item => item).Select(field => field.Value)
        );

    private IPersonalDataHandler GetHandler(string kind) =>
        _api.Services.GetServices<IPersonalDataHandler>().Single(handler => handler.Kind == kind);
}
