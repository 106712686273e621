namespace Actors.SystemTests.Telemetry;

/// <summary>Tests that logs contain no credential and no personal value, whatever their level.</summary>
public sealed class SecretsInLogsTests(ApiFactory api) : IClassFixture<ApiFactory>
{
    /// <summary>
    /// A sample value for each route parameter that must not be logged. These parameters grant access, alone or in
    /// combination, such as a dossier number with a date of birth.
    /// </summary>
    private static readonly Dictionary<string, string> s_secretParameters = new(StringComparer.Ordinal)
    {
        ["uuid"] = "6a1f0c7e-52c4-4d8e-9a57-0f3f6d2b8c11",
        ["certificateId"] = "9d4c3fab-85f7-40b1-8d8a-3c6c9a5ebf44",
        ["reader"] = "7b2a1d8f-63d5-4e9f-8b68-1a4a7e3c9d22",
        ["guid"] = "8c3b2e9a-74e6-4fa0-9c79-2b5b8f4dae33",
        ["pin"] = "QZ7K4X",
        ["code"] = "7K2M9QXD",
        ["key"] = "pX2v0cVdTnq1m4i3sZ8yQw",
        ["token"] = "qY3w1dWeUor2n5j4tA9zRx",
        ["secret"] = "m4k7xq2vd9hs3bw8ncz5rt6yfp",
        ["person"] = "b1946ac92492d2347c6235b4d2611184",
        ["filename"] = "2026-12-18-K3JH5G7F8D9S0A1Q2W3E4R5T6Y7U8I9O.pdf",
        ["ds_id"] = "87654321",
        ["date"] = "1987-06-05",
        ["number"] = "1015000",
        ["id"] = "23456789sEcReTsEcReTsEcReT",
    };

    /// <summary>Route parameters that grant no access and may be logged.</summary>
    private static readonly HashSet<string> s_publicParameters = new(
        [
            "slug",
            "accountId",
            "bookingId",
            "extensionId",
            "importId",
            "starts",
            "eventId",
            "fileId",
            "job",
            "jobId",
            "terminalId",
            "topicId",
            "groupId",
            "memberId",
            "printId",
            "readerId",
            "sessionId",
            "recordingId",
            "linkId",
            "publicId",
            "campaign",
            "year",
            "month",
            "group",
            "template",
            "dossierId",
            "runId",
            "documentName",
            "reference",
            "name",
            "*grainName",
            "*path",
            "**path",
            "*address",
            "page",
            "language",
            "presetId",
            "conflictId",
            "findingId",
            "type",
            "verb",
            "zone",
        ],
        StringComparer.Ordinal
    );

    /// <summary>
    /// Everything that can be logged, with its structured values and scopes. A level for the console overrides the
    /// levels of all categories, even those that are set in code.
    /// </summary>
    private static readonly string[] s_logEverything =
    [
        "--Logging:Console:LogLevel:Default=Trace",
        "--Logging:Console:FormatterName=json",
        "--Logging:Console:FormatterOptions:IncludeScopes=true",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Log_AfterUsingEveryModule_ContainsNoPersonalValueOrTicketKey()
    {
        await using var scenario = await MarkerScenario.StartAsync();
        await using var server = await ApiProcess.StartAsync(
            Cancellation,
            [.. scenario.ApiSettings, .. s_logEverything]
        );
        await scenario.PlantAsync(
            server.BaseAddress,
            () => StoredData.ReadDataFolderAsync(server.DataPath),
            isPostgres: false
        );
        using var admin = server.CreateClient();
        using var created = await admin.PutAsJsonAsync("/api/campaigns/fair", new { name = "Fair" }, Cancellation);
        var saved = await scenario.PostAsync("/qrcode/fair/save-certificate", new { data = new { name = "A" } });
        var ticket = await admin.GetFromJsonAsync<JsonNode>(
            $"/qrcode/fair/get-certificate/{saved["data"]!["uuid"]}",
            Cancellation
        );
        var link = new Uri((string)ticket!["data"]!["ticket_url"]!);
        using var visitor = server.CreateClient(admin: false);

        // The event offers no certificate of attendance, so this link redirects to the ticket's page.
        using var page = await visitor.GetAsync(
            $"{link.AbsolutePath}/attendance.pdf{link.Query}".ToUri(),
            Cancellation
        );

        Assert.Equal(link.PathAndQuery, page.RequestMessage!.RequestUri!.PathAndQuery);
        MarkedPerson[] people = [scenario.Ada, scenario.Grace, scenario.Volunteer, scenario.Subscriber];
        await AssertNotLoggedAsync(
            server,
            [link.Query.Split('=')[1], ApiProcess.AdminToken, .. people.Select(person => person.Prefix)]
        );
    }

    [Fact]
    [Trait("Category", "Gate")]
    public async Task Log_AfterCallingEveryRoute_ContainsNoSecrets()
    {
        const string Secret = "zqvsecretvalue";
        await using var server = await ApiProcess.StartAsync(Cancellation, s_logEverything);
        using var client = server.CreateClient();
        foreach (var header in (string[])["Cookie", "Referer", "Origin", "If-None-Match", "Range", "Accept-Language"])
        {
            client.DefaultRequestHeaders.TryAddWithoutValidation(header, $"{Secret}={Secret}");
        }

        foreach (var route in Routes.GetAll(api))
        {
            var path = route.FillParameters(name => GetSampleValue(route, name));
            foreach (var target in (string[])[path, $"{path}?key={Secret}", $"{path.TrimEnd('/')}/x/{Secret}"])
            {
                using var request = new HttpRequestMessage(new HttpMethod(route.Method), target);
                request.Content = route.Method is "GET" ? null : JsonContent.Create(new { name = Secret });
                using var response = await client.SendAsync(request, Cancellation);
            }
        }

        await AssertNotLoggedAsync(server, [Secret, .. s_secretParameters.Values]);
    }

    private static async Task AssertNotLoggedAsync(ApiProcess server, string[] secrets)
    {
        using var client = server.CreateClient();
        using var last = await client.GetAsync("/the-last-line".ToUri(), Cancellation);
        await Eventually.TrueAsync(() => server.Output.Contains("the-last-line", StringComparison.Ordinal));

        var leaks = server
            .Output.Split('\n')
            .Where(line => secrets.Any(secret => line.Contains(secret, StringComparison.OrdinalIgnoreCase)));

        // Report one entry of each category.
        MarkerAssert.NoProblems(leaks.DistinctBy(line => (string?)JsonNode.Parse(line)!["Category"]));
    }

    private static string GetSampleValue(Route route, string parameter)
    {
        // A meeting's ID is a UUID, which is masked because of its form.
        var isMeetingId = parameter is "id" && route.Pattern.StartsWith("/api/meetings/", StringComparison.Ordinal);
        if (s_secretParameters.TryGetValue(isMeetingId ? "guid" : parameter, out var value))
        {
            return value;
        }

        if (s_publicParameters.Contains(parameter))
        {
            return "x1";
        }

        throw new InvalidOperationException(
            $"Add the route parameter '{parameter}' to this test's list of secret or public parameters."
        );
    }
}
