using System.Net.Http.Headers;

namespace Actors.Deploy.Tests.Monitoring;

/// <summary>
/// Tests the metrics, traces and logs of two silos and an API process. The logs are saved in
/// artifacts/test-results/watched-cluster.log.
/// </summary>
public sealed class ClusterMonitoringTests
{
    private const string PersonName = "Lovelace";
    private const string BirthDate = "1990-12-10";
    private readonly List<string> _secretPatterns =
    [
        PersonName,
        BirthDate,
        ApiProcess.AdminToken,
        "secret-party",
        "Username=",
        "[0-9a-f]{8}-?[0-9a-f]{4}-?[48][0-9a-f]{3}",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact(Timeout = 600_000)]
    public async Task Cluster_UnderLoadAndFaults_ReportsThemInMetricsTracesAndLogs()
    {
        Prerequisites.Require(Prerequisite.Prometheus);
        await using var postgres = await PostgresServer.StartAsync();
        await using var redis = await RedisServer.StartAsync(TestContext.Current.CancellationToken);
        await using var collector = await TraceCollector.StartAsync();
        await using var bbb = await BbbDouble.StartAsync();
        await using var mail = await MailServer.StartAsync();
        await using var push = await PushServiceDouble.StartAsync();
        await using var hook = await WebhookReceiver.StartAsync();
        var database = await postgres.CreateDatabaseAsync();
        var targets = Enumerable.Range(0, 3).Select(_ => $"127.0.0.1:{LoopbackPorts.Allocate()}").ToList();
        string[] Settings(int process) =>
            [
                .. collector.ExporterArguments,
                $"--ConnectionStrings:Redis={redis.ConnectionString}",
                $"--Prometheus:Listen={targets[process]}",
                $"--Bbb:Servers:visio:Url={bbb.Address}",
                $"--Bbb:Servers:visio:Secret={bbb.Secret}",
                "--Push:AllowPrivateEndpoints=true",
                "--Webhooks:InternalHosts=127.0.0.1",
                "--Mail:Host=127.0.0.1",
                $"--Mail:Port={mail.Port}",
                "--Mail:Security=none",
                "--Mail:From=counter@example.org",
            ];
        await using var prometheus = new Prometheus(targets);
        await using var silo = await SiloProcess.StartAsync(database, Cancellation, Settings(0));
        await using var killed = await SiloProcess.StartAsync(database, Cancellation, Settings(1));
        await using var api = await ApiProcess.StartAsync(
            Cancellation,
            [$"--ConnectionStrings:Actors={database}", .. Settings(2)]
        );
        try
        {
            await prometheus.WaitForResultsAsync(
                "actors_silos{state='running', role='api'} == 2",
                "count(actors_process_time_seconds{role='silo'}) == 2"
            );
            var alerts = (await prometheus.GetApiDataAsync("rules"))["groups"]![0]!["rules"]!
                .AsArray()
                .Select(rule => (Query: (string)rule!["query"]!, Legend: (string)rule["annotations"]!["summary"]!))
                .ToList();
            // The metrics that the alert rules query must exist from startup. ASP.NET Core's HTTP metrics are excluded,
            // because the series for failed requests appears only after a request fails.
            await AssertLabelsExistAsync(
                prometheus,
                alerts.Where(alert => !alert.Query.Contains("http_server", StringComparison.Ordinal))
            );

            using var client = api.CreateClient();
            await PostAsync(
                client,
                "/api/webhooks",
                new
                {
                    name = "CRM",
                    url = hook.Url,
                    events = new[] { "tally.first_entry" },
                    email = "it@example.org",
                }
            );
            await PrintAsync(client);
            await JoinMeetingAndSendNotificationAsync(client, push);
            (
                await client.PostAsync(
                    "/api/dossiers/import",
                    new StringContent(new SampleDossier().ToString(), Encoding.UTF8, "application/x-ndjson"),
                    Cancellation
                )
            ).EnsureSuccessStatusCode();
            await client.GetStringAsync($"/api/v1/apt_validity_check/900001/{BirthDate}", Cancellation);
            var venue = await TestCampaign.CreateAsync(
                api.BaseAddress,
                ApiProcess.AdminToken,
                "secret-party",
                readers: 4,
                Cancellation
            );
            await AssertScansAreTracedAsync(client, venue, collector);
            string[] counters =
            [
                "tallying_scans",
                "printing_uploads",
                "printing_jobs",
                "printing_sheets",
                "meetings_joins",
                "meetings_polls",
                "push_sent",
                "permits_checks",
                "permits_dossiers",
                "mail_sent",
                "webhooks_posts",
            ];
            await prometheus.WaitForResultsAsync(counters.Select(name => $"actors_{name}_total > 0"));
            await prometheus.WaitForResultsAsync(ReadDashboardQueries().Select(panel => panel.Query));

            await using var load = ScanLoad.Start(venue, [api.BaseAddress], new ScanHistory());
            await load.WaitForAcknowledgementsAsync(5, Cancellation);
            await killed.KillAsync();

            // Scans do not wait for the eviction if the other silo is their campaign's home.
            await Poll.UntilAsync(() => silo.Output.Contains("has left", StringComparison.Ordinal), Cancellation);
            await load.WaitForAcknowledgementsAsync(5, Cancellation);
            await postgres.StopAsync();
            using var stranger = api.CreateClient(admin: false);
            Assert.Equal(
                HttpStatusCode.ServiceUnavailable,
                (await stranger.GetAsync($"/api/v1/apt_validity_check/900001/{BirthDate}", Cancellation)).StatusCode
            );
            await prometheus.WaitForResultsAsync(
                "ALERTS{alertname='ActorsProcessDown'}",
                "ALERTS{alertname='ActorsDatabaseDown'}",
                "ALERTS{alertname='ActorsScansUnconfirmed'}",
                "http_server_request_duration_seconds_count{http_response_status_code='503'}"
            );
            await postgres.StartAgainAsync();
            await load.WaitForAcknowledgementsAsync(5, Cancellation);
            await load.StopAsync(Cancellation);
            await silo.StopGracefullyAsync();

            await AssertLabelsExistAsync(prometheus, alerts.Concat(ReadDashboardQueries()));
            Assert.NotEmpty(
                await prometheus.FindMissingLabelsAsync("""actors_tallying_scans_total{outcome="misspelt"}""", "")
            );
            Assert.NotEmpty(await prometheus.FindMissingLabelsAsync("""sum by (misspelt) (up{job="actors"})""", ""));
            var secrets = string.Join('|', _secretPatterns);
            Assert.DoesNotMatch(
                secrets,
                (await prometheus.GetApiDataAsync("series?match[]={job='actors'}")).ToJsonString()
            );
            Assert.Contains(collector.Spans, span =>
                span.RawText.Contains(nameof(DependencyUnavailableException), StringComparison.Ordinal)
            );
            Assert.All(collector.Spans, span => Assert.DoesNotMatch($"{secrets}|cannot be reached", span.RawText));
            Assert.All(collector.Spans.Where(span => span.ParentId is ""), root =>
                Assert.Matches("^(GET|PUT|POST) /(?!readyz|hubs)|Hub/", root.Name)
            );
            Assert.Matches(
                "(?s)has joined the cluster.*has left the cluster.*writes have recovered.*This silo is stopping",
                silo.Output
            );
            AssertLogIsReadable(silo.Output);
            AssertLogIsReadable(api.Output);
            Assert.Contains(collector.Spans, span =>
                span.Role is "api" && silo.Output.Contains($" trace={span.TraceId}", StringComparison.Ordinal)
            );
        }
        finally
        {
            var results = Directory.CreateDirectory(Repository.PathOf("artifacts/test-results")).FullName;
            await File.WriteAllLinesAsync(
                Path.Combine(results, "watched-cluster.log"),
                [silo.Output, killed.Output, api.Output],
                CancellationToken.None
            );
        }
    }

    private static IEnumerable<(string Query, string Legend)> ReadDashboardQueries() =>
        JsonNode.Parse(
            Prometheus
                .ReadMonitoringFile("dashboard.json")
                .Replace("$job", "actors", StringComparison.Ordinal)
                .Replace("$__rate_interval", "1m", StringComparison.Ordinal)
        )!["panels"]!
            .AsArray()
            .SelectMany(panel => panel!["targets"]?.AsArray() ?? [])
            .Select(target => ((string)target!["expr"]!, (string?)target["legendFormat"] ?? ""));

    private static async Task AssertLabelsExistAsync(
        Prometheus prometheus,
        IEnumerable<(string Query, string Legend)> queries
    )
    {
        var results = await Task.WhenAll(
            queries.Select(query => prometheus.FindMissingLabelsAsync(query.Query, query.Legend))
        );
        Assert.NotEmpty(results);
        var unknown = results.SelectMany(names => names).ToList();
        Assert.True(unknown.Count == 0, $"Prometheus has no\n{string.Join('\n', unknown)}");
    }

    private static void AssertLogIsReadable(string log)
    {
        var lines = log.Split('\n');
        Assert.Contains("Storage writes are failing: The database server", log, StringComparison.Ordinal);
        Assert.InRange(lines.Length, 1, 200);
        Assert.All(lines, line => Assert.DoesNotMatch("Z info +(Orleans|Polly|Microsoft)|   at |^.{1200}", line));
    }

    private static async Task AssertScansAreTracedAsync(HttpClient client, TestCampaign venue, TraceCollector collector)
    {
        object Scan() =>
            new
            {
                certificate = venue.NextCertificate(),
                @event = Guid.NewGuid(),
                timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(),
            };
        await PostAsync(client, $"/pointage/?uuid={venue.Readers[0]}", new { events = new[] { Scan() } });
        await using var hub = await HubClient.ConnectAsync(
            new Uri(client.BaseAddress!, $"/hubs/readers?reader={venue.Readers[1]}"),
            Cancellation
        );
        await hub.InvokeAsync("Scan", Cancellation, Scan());
        foreach (var root in (string[])["POST /pointage", "ReadersHub/Scan"])
        {
            var path = Assert.Single(
                await collector.WaitForSpanPathsAsync(root, "INSERT INTO tally_event", 1, Cancellation)
            );
            Assert.Matches(
                "^api:.* silo:IReaderGrain.* silo:ICertificateGrain.* silo:SQL write$",
                string.Join(' ', path.Select(span => $"{span.Role}:{span.Name}"))
            );
            Assert.NotEqual(path[0].ServiceInstanceId, path[^1].ServiceInstanceId);
        }
    }

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body)
    {
        using var response = await client.PostAsJsonAsync(path, body, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
        return JsonNode.Parse(text)!;
    }

    private async Task PrintAsync(HttpClient client)
    {
        await PostAsync(
            client,
            "/print/is_union_member",
            new
            {
                users = new[]
                {
                    new
                    {
                        username = PersonName,
                        union_number = "1815",
                        student_number = (string?)null,
                    },
                },
            }
        );
        var pin = (string)
            (
                await PostAsync(
                    client,
                    "/print/file",
                    new
                    {
                        surname = PersonName,
                        number = "1815",
                        filename = $"{PersonName}.pdf",
                    }
                )
            )["pin"]!;
        using var form = new MultipartFormDataContent
        {
            {
                new ByteArrayContent(PdfBuilder.WithPageCount(2))
                {
                    Headers = { ContentType = new("application/pdf") },
                },
                "file",
                "a.pdf"
            },
        };
        (await client.PostAsync($"/print/file/{pin}", form, Cancellation)).EnsureSuccessStatusCode();
        var token = (string)(await PostAsync(client, "/api/print/terminals", new { name = "Hall" }))["token"]!;
        await using var terminal = await WindowsTerminal.ConnectAsync(client.BaseAddress!, token, Cancellation);
        var code = (string)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"]!;
        await PostAsync(client, "/print/qr", new { qr_token = code, files = new[] { pin } });
        await terminal.DownloadFilesAsync(
            await terminal.ReadUntilMessageWithAsync("files", Cancellation),
            Cancellation
        );
        await client.GetStringAsync($"/api/print/members?search={PersonName}", Cancellation);
        _secretPatterns.AddRange([pin, token, code]);
    }

    private async Task JoinMeetingAndSendNotificationAsync(HttpClient client, PushServiceDouble push)
    {
        var created = await PostAsync(client, "/bbb/visio/meeting/", new { name = PersonName, idempotent_id = "one" });
        var meeting = created["data"]!;
        await PostAsync(
            client,
            $"{meeting["url"]}links/",
            new
            {
                id = "ada",
                name = PersonName,
                email = $"{PersonName}@example.org",
                invite = true,
            }
        );
        using var browser = new HttpClient { BaseAddress = client.BaseAddress };
        await browser.GetAsync((string)meeting["join_agent_url"]!, Cancellation);

        using var minted = await client.PostAsync($"/api/users/{PersonName}/tokens", content: null, Cancellation);
        browser.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            (string)(await minted.Content.ReadFromJsonAsync<JsonNode>(Cancellation))!["token"]!
        );
        var device = push.Subscribe();
        await PostAsync(browser, "/push/subscriptions", device.ToJson());
        await PostAsync(
            client,
            "/api/notifications",
            new
            {
                user = PersonName,
                origin = "permits",
                summary = PersonName,
            }
        );
        _secretPatterns.AddRange([device.Endpoint.AbsolutePath, "checksum=", "moderatorPW"]);
    }
}
