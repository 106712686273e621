namespace Actors.SystemTests.Telemetry;

/// <summary>
/// Tests that logs contain no secret that could be used to print files, join meetings or check permits.
/// </summary>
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
            "eventId",
            "fileId",
            "job",
            "jobId",
            "terminalId",
            "topicId",
            "memberId",
            "printId",
            "readerId",
            "recordingId",
            "linkId",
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
            "type",
            "zone",
        ],
        StringComparer.Ordinal
    );

    /// <summary>Routes in which a parameter named in <see cref="s_secretParameters"/> is not secret.</summary>
    private static readonly HashSet<string> s_exemptRoutes = new(
        [
            // Here, id identifies a dossier or a schedule, and code identifies an alert rule.
            "/api/alerts/{dossierId}/{code:int}",
            "/api/dossiers/{id}",
            "/api/dossiers/{id}/certificate",
            "/api/permits/{id}",
            "/api/permits/{id}/handout.pdf",
            "/api/permits/{id}/reinstate",
            "/api/permits/{id}/withdraw",
            "/api/schedules/{id}/run",
            "/api/schedules/{id}/runs/{runId}",
            // These IDs are public.
            "/api/campaigns/{slug}/messages/{id}",
            "/api/campaigns/{slug}/messages/{id}/failures",
            "/api/campaigns/{slug}/messages/{id}/resume",
            "/api/campaigns/{slug}/messages/{id}/stop",
            "/api/sessions/{id}",
            "/api/tokens/{id}",
            "/api/users/{id}/tokens",
            "/api/groups/{id}/members/",
            "/api/groups/{id}/members/remove",
            "/api/notifications/{id}",
            "/bbb/{slug}/meeting/{guid}/links/{id}",
            "/bbb/{slug}/meeting/{guid}/links/{id}/invitation",
            "/push/notifications/{id}/ack",
            "/push/notifications/{id}/deliveries",
            "/push/notifications/{id}/forget",
            "/push/notifications/{id}/shown",
            "/api/push/users/{id}",
            "/api/push/users/{id}/messages",
            "/push/subscriptions/{id}",
            "/push/subscriptions/{id}/test",
            "/api/webhooks/{id}/",
            "/api/webhooks/{id}/disable",
            "/api/webhooks/{id}/enable",
            "/api/webhooks/{id}/secret",
            "/api/webhooks/{id}/test",
            "/api/webhooks/{id}/deliveries",
            "/api/webhooks/{id}/deliveries/{eventId}/resend",
            "/api/webhooks/{id}/deliveries/{eventId}/skip",
            "/console/webhooks/{id}",
        ],
        StringComparer.Ordinal
    );

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Log_AtDebugLevel_ContainsNoSecrets()
    {
        await using var server = await ApiProcess.StartAsync(
            Cancellation,
            "--Logging:LogLevel:Default",
            "Debug",
            "--Logging:LogLevel:Microsoft",
            "Debug"
        );
        using var client = server.CreateClient();
        foreach (var route in Routes.GetAll(api).Where(route => !s_exemptRoutes.Contains(route.Pattern)))
        {
            // A meeting's ID is a UUID, which is masked because of its form.
            var isMeeting = route.Pattern.StartsWith("/api/meetings/", StringComparison.Ordinal);
            using var request = new HttpRequestMessage(
                new HttpMethod(route.Method),
                route.FillParameters(name => GetSampleValue(isMeeting && name is "id" ? "guid" : name))
            );
            request.Content = route.Method is "GET" ? null : new StringContent("{}", Encoding.UTF8, "application/json");
            using var response = await client.SendAsync(request, Cancellation);
        }

        using var last = await client.GetAsync("/nothing/the-last-line".ToUri(), Cancellation);
        await Eventually.TrueAsync(() => server.Output.Contains("the-last-line", StringComparison.Ordinal));

        var lines = server.Output.Split('\n');
        Assert.Empty(
            s_secretParameters.SelectMany(secret =>
                lines
                    .Where(line => line.Contains(secret.Value, StringComparison.OrdinalIgnoreCase))
                    .Take(2)
                    .Select(line => $"{secret.Key}: {line}")
            )
        );

        static string GetSampleValue(string parameter)
        {
            if (s_secretParameters.TryGetValue(parameter, out var value))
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
}
