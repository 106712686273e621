namespace Actors.Tallying.Tests.Api;

/// <summary>An event with a public page, and a visitor.</summary>
internal sealed class PublishedTalk(ApiFactory api) : IDisposable
{
    public static SignUpSettings Defaults { get; } = new(IsPublished: true);

    public string Slug { get; } = $"talk-{Guid.NewGuid():N}";

    public string Path => $"/events/{Slug}";

    public HttpClient Visitor { get; } = api.CreateClient();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async Task<VisitedPage> PublishAsync(SignUpSettings? settings = null, string day = "2090-03-16")
    {
        Visitor.DefaultRequestHeaders.Add("Accept", "text/html");
        Visitor.DefaultRequestHeaders.Add("Accept-Language", "en");
        using var staff = api.CreateClientWithToken();
        var details = new
        {
            name = "Poetry <script>",
            startDate = day,
            endDate = day,
            description = "Bring a <script>",
        };
        using var created = await staff.PutAsJsonAsync($"/api/campaigns/{Slug}", details, Cancellation);
        created.EnsureSuccessStatusCode();
        await SaveAsync(settings ?? Defaults);
        return await OpenAsync(Path);
    }

    public async Task SaveAsync(SignUpSettings settings)
    {
        var grain = api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(Slug);
        Assert.Equal(SaveSignUpStatus.Saved, await grain.SaveSettingsAsync(settings, "https://town.example"));
    }

    public Task<VisitedPage> OpenAsync(string url) => VisitedPage.OpenAsync(Visitor, url);

    public string GetEmail(string name) => $"{name}@{Slug}.example";

    /// <summary>Sends the form, and returns the path that the confirmation email links to.</summary>
    public async Task<string> SubmitAsync(string name, string places = "1", params (string, string)[] answers)
    {
        var form = await OpenAsync(Path);
        var sent = await form.PressAsync(
            "",
            [("name", name), ("email", GetEmail(name)), ("places", places), .. answers]
        );
        Assert.Equal("Check your email", sent.Heading);
        var secret = await api.Services.GetRequiredService<CertificateSecrets>().FindAsync(Slug);
        return SignUpLinks.GetPath(
            Slug,
            secret!,
            (await ListAsync()).Single(signUp => signUp.Name == name && signUp.Id == signUp.FormId).Id
        );
    }

    public async Task<VisitedPage> ConfirmAsync(string link) => await (await OpenAsync(link)).PressAsync("Confirm");

    public async Task<IReadOnlyList<SignUp>> ListAsync() =>
        (await api.Services.GetRequiredService<SignUpStore>().ListAsync(Slug, [], new ListQuery(), Cancellation)).Items;

    /// <summary>Returns the route of our API for the ticket that a link opens.</summary>
    public string GetTicketRoute(string link) => $"/api/campaigns/{Slug}/certificates/{link.Split('/', '?')[3]}";

    public void Dispose() => Visitor.Dispose();
}
