using System.Net.Http.Headers;

namespace Actors.Permits;

/// <summary>Runs GraphQL queries about one procedure, for one synchronization or test.</summary>
internal sealed class DemarcheClient(SourceHttpClient http, DemarcheConnection connection)
{
    public const int MaxResponseBytes = 32 << 20;

    /// <summary>Enough for 50 dossiers with 300 fields each.</summary>
    private const int MaxResponseTokens = 300_000;

    /// <summary>The API returns at most 100 items, and aborts a query after 30 seconds.</summary>
    private const int InitialPageSize = 50;

    private int _pageSize = InitialPageSize;

    /// <summary>Reads a page. If the query is too slow or its response too large, it asks for fewer items.</summary>
    /// <param name="after">The position of the page, or null for the first page.</param>
    public async Task<DemarchePage> GetPageAsync(
        DemarcheList list,
        DateTimeOffset since,
        string? after,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            var variables = new Dictionary<string, object?>
            {
                ["first"] = _pageSize,
                ["after"] = after,
                [list.SinceVariable] = since.UtcDateTime.ToString("s", CultureInfo.InvariantCulture) + "Z",
            };
            try
            {
                var response = await QueryAsync(list.Query, variables, isInteractive: false, cancellationToken);
                return response.GetPage(list);
            }
            catch (DossierSourceException exception)
                when (exception.Error is RunError.DemarcheTooLarge && _pageSize > 1)
            {
                _pageSize /= 2;
            }
        }
    }

    public Task<DemarcheResponse> GetSampleAsync(CancellationToken cancellationToken) =>
        QueryAsync(
            DemarcheQueries.Sample,
            new Dictionary<string, object?> { ["last"] = SourceSample.MaxRecords },
            isInteractive: true,
            cancellationToken
        );

    private static async Task<DemarcheResponse> ReadAsync(
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await response.Content.LoadIntoBufferAsync(MaxResponseBytes, cancellationToken);
        }
        catch (HttpRequestException exception)
            when (exception.HttpRequestError is HttpRequestError.ConfigurationLimitExceeded)
        {
            throw new DossierSourceException(CodedText.Encode(RunError.DemarcheTooLarge), exception);
        }

        var json = PartnerJson.Parse(await response.Content.ReadAsByteArrayAsync(cancellationToken), MaxResponseTokens);
        return json switch
        {
            { IsTooLarge: true } => throw DossierSourceException.Create(RunError.DemarcheTooLarge),
            { Root.ValueKind: JsonValueKind.Undefined } => throw new JsonException("The response is not JSON."),
            _ => new DemarcheResponse(json.Root, response.Headers.Date),
        };
    }

    private Task<DemarcheResponse> QueryAsync(
        string query,
        Dictionary<string, object?> variables,
        bool isInteractive,
        CancellationToken cancellationToken
    )
    {
        variables["demarcheNumber"] = connection.ProcedureNumber;
        var request = new SourceRequest(
            new Uri(connection.Address, "/api/v2/graphql"),
            new AuthenticationHeaderValue("Bearer", connection.Token),
            SourceErrors.Demarche
        )
        {
            JsonBody = JsonSerializer.Serialize(new { query, variables }),
            IsInteractive = isInteractive,
        };
        return http.SendAsync<DemarcheResponse>(request, ReadAsync, cancellationToken);
    }
}
