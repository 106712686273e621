namespace Actors.ApiKit;

/// <summary>An API with a fake clock, and a procedure that has granted two permits.</summary>
internal sealed class ConnectedOffice(HostClock clock, DemarcheDouble source, ApiServer api) : IAsyncDisposable
{
    public const string SourcePath = "/api/permits/source";
    public const string BirthDate = "1990-12-10";
    public const int First = 7_000_001;
    public const int Second = 7_000_002;

    public HostClock Clock { get; } = clock;

    public DemarcheDouble Source { get; } = source;

    public ApiServer Api { get; } = api;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Starts at ten past the hour, and returns when the procedure has been read.</summary>
    public static async Task<ConnectedOffice> StartAsync(params string[] arguments)
    {
        var clock = new HostClock(new DateTimeOffset(2026, 6, 15, 8, 10, 0, TimeSpan.Zero));
        var source = await DemarcheDouble.StartAsync();
        source.Put(new DemarcheDossier(First));
        source.Put(new DemarcheDossier(Second));
        var office = new ConnectedOffice(clock, source, await ApiServer.StartAsync(clock.AddTo, arguments));
        await office.ConnectAsync();
        return office;
    }

    public async Task ConnectAsync()
    {
        var request = new
        {
            address = Source.Address,
            procedureNumber = DemarcheDouble.ProcedureNumber,
            token = DemarcheDouble.Token,
            mapping = DossierMapping.Default with
            {
                PublicFields = [new(FieldSection.Form, "Emplacement")],
            },
        };
        await SendAsync(HttpMethod.Put, SourcePath, request);
        await Clock.SettleAsync();
    }

    public async Task DisconnectAsync()
    {
        await SendAsync(HttpMethod.Put, SourcePath, new { mapping = (await GetAsync(SourcePath))["mapping"] });
        await Clock.SettleAsync();
    }

    /// <summary>Returns the status of the public check, followed by a question mark if it may be outdated.</summary>
    public async Task<string> GetVerdictAsync(long number, string secret = BirthDate)
    {
        var answer = await CheckAsync($"{number}", secret);
        return answer["may_be_outdated"] is null ? $"{answer["status"]}" : $"{answer["status"]}?";
    }

    public Task<JsonNode> CheckAsync(string number, string secret = BirthDate) =>
        GetAsync($"/api/v1/apt_validity_check/{number}/{secret}");

    public Task<JsonNode> GetAsync(string path) => SendAsync(HttpMethod.Get, path, body: null);

    public Task<JsonNode> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    public async Task<JsonNode> SendAsync(HttpMethod method, string path, object? body)
    {
        using var client = Api.CreateClient();
        using var request = new HttpRequestMessage(method, path);
        var options = Api.Services.GetRequiredService<IOptions<Microsoft.AspNetCore.Http.Json.JsonOptions>>();
        request.Content = body is null ? null : JsonContent.Create(body, options: options.Value.SerializerOptions);
        using var response = await client.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{method} {path}: {text}");
        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }

    /// <param name="ends">The last day. The first is 1 January 2026.</param>
    public Task<JsonNode> EnterAsync(long number, string birthDate = BirthDate, string ends = "2026-12-31") =>
        PostAsync(
            "/api/permits",
            new
            {
                number,
                lastName = $"Holder {number}",
                birthDate,
                starts = "2026-01-01",
                ends,
            }
        );

    public async ValueTask DisposeAsync()
    {
        await Api.DisposeAsync();
        await Source.DisposeAsync();
    }
}
