namespace Actors.Browser.Tests.Permits;

/// <summary>Runs the API and creates work permit dossiers for tests.</summary>
internal sealed class PermitOfficeFixture : IAsyncDisposable
{
    private readonly HttpClient _http;
    private readonly TimeProvider _clock;

    private PermitOfficeFixture(ApiServer api, TimeProvider clock)
    {
        Api = api;
        _http = api.CreateClient();
        _clock = clock;
    }

    public ApiServer Api { get; }

    /// <summary>The current date in the office's time zone.</summary>
    public DateOnly Today =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(_clock.GetUtcNow(), TimeZones.Find("Europe/Paris")).DateTime);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<PermitOfficeFixture> OpenAsync(params string[] settings)
    {
        var clock = new ServerClock();
        return new PermitOfficeFixture(await TestApi.StartAsync(clock, settings), clock);
    }

    public string GetUrl(string page) => new Uri(Api.BaseAddress, page).AbsoluteUri;

    /// <summary>Stores an accepted dossier.</summary>
    /// <param name="number">The dossier number.</param>
    /// <param name="group">The department's ID and name.</param>
    /// <param name="starts">The permit's first day, or null to omit the field.</param>
    /// <param name="ends">The permit's last day.</param>
    /// <param name="processedAt">When the dossier was accepted. The default is now.</param>
    /// <param name="birthDate">The date of birth as entered, which may be invalid.</param>
    public async Task AddAcceptedDossierAsync(
        int number,
        (string Id, string Label) group,
        DateOnly? starts,
        DateOnly ends,
        DateTimeOffset? processedAt = null,
        string birthDate = "1990-12-10"
    )
    {
        var now = _clock.GetUtcNow().ToUnixTimeMilliseconds();
        var processed = processedAt?.ToUnixTimeMilliseconds() ?? now;
        object[] days = starts is { } first ? [CreateFormField("Date de début APT", $"{first:yyyy-MM-dd}")] : [];
        var dossier = new
        {
            ds_key = $"123-{number}",
            metadata = new
            {
                state = "closed",
                procedure_id = 123,
                group = new
                {
                    id = group.Id,
                    label = group.Label,
                    type = "autorisation",
                },
                created_at = processed,
                initiated_at = processed,
                received_at = processed,
                processed_at = processed,
                updated_at = now,
                instructors_history = new[] { "agent@direccte.gouv.fr" },
            },
            ds_data = new
            {
                id = number,
                etablissement = new { siret = "12345678900011" },
                champs = new[]
                {
                    CreateFormField("Prénom", "Ada"),
                    CreateFormField("Nom", "Lovelace"),
                    CreateFormField("Date de naissance", birthDate),
                    CreateFormField("Nationalité", "Britannique"),
                    CreateFormField("Emploi occupé", "Mathématicienne"),
                },
                champs_private = (object[])[.. days, CreateFormField("Date de fin APT", $"{ends:yyyy-MM-dd}")],
                commentaires = Array.Empty<object>(),
                instructeurs = new[] { "agent@direccte.gouv.fr" },
                email = "ada@example.org",
                archived = false,
            },
        };
        using var response = await _http.PutAsJsonAsync($"/api/dossiers/123-{number}", dossier, Cancellation);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    /// <summary>Creates a token with only these scopes.</summary>
    public async Task<string> CreateTokenAsync(params string[] scopes)
    {
        using var response = await _http.PostAsJsonAsync("/api/tokens", new { name = "Guichet", scopes }, Cancellation);
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<JsonElement>(Cancellation)).GetProperty("token").GetString()!;
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return Api.DisposeAsync();
    }

    private static object CreateFormField(string label, string value) =>
        new { value, type_de_champ = new { libelle = label } };
}
