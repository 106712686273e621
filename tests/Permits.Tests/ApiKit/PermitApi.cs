namespace Actors.ApiKit;

/// <summary>The API fixture for tests of the permit back office.</summary>
public sealed class PermitApi : AdjustableClockApi
{
    public const string WorkInFrancePrefix = "/api/20190501";
    private HttpClient? _staffClient;

    /// <summary>
    /// Starts the clock at 00:00 UTC (1:00 or 2:00 in Paris), so that no test crosses midnight in either time zone.
    /// </summary>
    public PermitApi() => AdvanceClockToNextMultipleOf(TimeSpan.FromDays(1));

    /// <summary>A client with every scope.</summary>
    public HttpClient StaffClient => _staffClient ??= CreateClientWithToken();

    /// <summary>The current date in Paris.</summary>
    public DateOnly Today => DateOnly.FromDateTime(Now.UtcDateTime);

    /// <summary>Creates or replaces a dossier.</summary>
    public async Task<JsonNode> PutDossierAsync(SampleDossier dossier)
    {
        using var response = await SendAsync(HttpMethod.Put, $"/api/dossiers/{dossier.Key}", dossier.ToString());
        response.EnsureSuccessStatusCode();
        return await response.ReadJsonAsync();
    }

    public async Task<JsonNode> GetJsonAsync(string path)
    {
        using var response = await StaffClient.GetAsync(path.ToUri(), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        string path,
        string? body = null,
        string type = "application/json"
    )
    {
        using var request = new HttpRequestMessage(method, path);
        if (body is not null)
        {
            request.Content = new StringContent(body, Encoding.UTF8, type);
        }

        return await StaffClient.SendAsync(request, TestContext.Current.CancellationToken);
    }
}
