using System.Security.Cryptography.X509Certificates;

namespace Actors.Deploy.Tests.Containers;

/// <summary>
/// Follows docs/operate/containers.md to build and start the Docker Compose stack, then tests it through its reverse
/// proxy.
/// </summary>
public sealed class ComposeTests(Engine engine, ITestOutputHelper output) : IClassFixture<Engine>, IDisposable
{
    private const string Compose = "docker compose -f deploy/compose.yaml";
    private const string ActorsContainers = $"$({Compose} ps -aq silo api)";
    private const string Zone = "Asia/Kathmandu";
    private static readonly Uri s_site = new("https://localhost");

    private readonly Guid _reader = Guid.NewGuid();
    private readonly List<Guid> _admittedCertificates = [];
    private HttpClient? _client;
    private bool _mayProxyFail;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private HttpClient Client => _client!;

    public void Dispose() => _client?.Dispose();

    /// <summary>This is one long scenario, because the stack takes minutes to build and start.</summary>
    [Fact]
    public async Task Stack_BuiltUsedKilledAndRestored_KeepsEveryScan()
    {
        await using var guide = engine.Open("docs/operate/containers.md");
        guide.Replacements["$(openssl rand -hex 24)"] = $"""'a;b=c, \$d "e" \'f #é'{"\n"}Public__TimeZone={Zone}""";
        guide.Replacements["5080"] = $"{LoopbackPorts.Next()}";
        Assert.Contains(
            "write a password",
            (await engine.Shell.TryRunAsync($"ACTORS_NAME=localhost {Compose} config", Cancel)).Output,
            StringComparison.Ordinal
        );

        await RunStepAsync("built and started", async () =>
        {
            var token = (await guide.RunSectionAsync("Start", Cancel))
                .Split('\n')
                .Single(line => line.StartsWith("act_", StringComparison.Ordinal));
            _client = new HttpClient(CreateTrustingHandler())
            {
                BaseAddress = s_site,
                DefaultRequestHeaders = { Authorization = new("Bearer", token) },
            };
        });
        await RunStepAsync("confined", CheckContainersAsync);
        await RunStepAsync("a scan, a print, badges, the console", CheckBasicFeaturesAsync);
        await RunStepAsync("a table and a photo, converted", CheckConversionAsync);
        await RunStepAsync("the client's address", CheckClientAddressAsync);
        await RunStepAsync("a silo killed", () => KillAsync("actors-silo-2"));
        await RunStepAsync("an API process and Redis killed", async () =>
        {
            // Allow 502 responses during this step, because Debian's Caddy drops the request body when it retries at
            // another upstream: https://github.com/caddyserver/caddy/issues/7546
            _mayProxyFail = true;
            await KillAsync("actors-api-1 actors-redis-1");
            _mayProxyFail = false;
        });
        await RunStepAsync("scaled", async () =>
            Assert.EndsWith(
                "4 active silos",
                await guide.RunSectionAsync("Inspect and scale", Cancel),
                StringComparison.Ordinal
            )
        );
        await RunStepAsync("stopped and started", async () =>
        {
            await CheckGracefulStopAsync();
            await engine.RunAsync($"{Compose} up --wait --no-recreate");
            await CheckScansAsync();
        });
        await RunStepAsync("backed up and restored", async () =>
        {
            await guide.RunNextAsync("Backup and restore", Cancel);
            await PostAsync("/api/campaigns", new { name = "Later" });
            await guide.RunSectionAsync("Backup and restore", Cancel);
            await CheckScansAsync();
            Assert.DoesNotContain(
                "Later",
                await Client.GetStringAsync("/api/campaigns", Cancel),
                StringComparison.Ordinal
            );
        });
        await RunStepAsync("all killed and recreated", async () =>
        {
            // After this stop, the membership table still lists the old silos as active, and the new silos get
            // different IP addresses. The cluster must recover anyway.
            await engine.RunAsync($"docker stop --time 0 $({Compose} ps -q)");
            await guide.RunSectionAsync("Upgrade or stop", Cancel);
            await CheckScansAsync();
            await CheckPrintingAsync();
        });
        await RunStepAsync("the API image alone", async () =>
            Assert.Contains("act_", await guide.RunToEndAsync(Cancel), StringComparison.Ordinal)
        );
    }

    private async Task CheckContainersAsync()
    {
        output.WriteLine(
            await engine.RunAsync("docker images --format '{{.Repository}} {{.Size}}' | grep -E 'actors-|/base'")
        );
        Assert.Equal(
            Enumerable.Repeat("healthy", 5),
            await engine.InspectAsync(ActorsContainers, "{{.State.Health.Status}}")
        );
        Assert.Equal(
            "actors-proxy-1",
            await engine.RunAsync("docker ps --format '{{.Names}} {{.Ports}}' | grep -e '->' | cut -d' ' -f1")
        );
        foreach (var program in new[] { "silo", "api" })
        {
            var inside = await engine.RunAsync(
                $"docker exec actors-{program}-1 bash -c 'id -u; grep CapBnd /proc/1/status; ! touch /opt/actors/x'"
            );
            Assert.Contains("1654\n", inside, StringComparison.Ordinal);
            Assert.Contains("CapBnd:\t0000000000000000", inside, StringComparison.Ordinal);
            Assert.Contains("Read-only file system", inside, StringComparison.Ordinal);
        }

        Assert.Equal("a;b=c, $d \"e\" 'f #é", await engine.RunAsync("docker exec actors-silo-1 printenv PGPASSWORD"));
        Assert.DoesNotContain("libgssapi", await engine.RunAsync($"{Compose} logs silo api"), StringComparison.Ordinal);
        var connections = await engine.RunAsync(
            "docker exec actors-postgres-1 psql -U actors -Atc 'SHOW max_connections'"
        );
        Assert.True(int.Parse(connections, CultureInfo.InvariantCulture) > (8 * 18) + (4 * 10), connections);
    }

    private async Task CheckBasicFeaturesAsync()
    {
        await PostAsync("/api/campaigns", new { name = "Fair" });
        await PostAsync($"/qrcode/fair/save-reader/{_reader}", new { name = "Door", tally = true });
        await CheckScansAsync();
        await CheckPrintingAsync();
        await File.WriteAllBytesAsync(
            Path.Combine(engine.RepositoryCopyPath, "badges.pdf"),
            await Client.GetByteArrayAsync("/api/campaigns/fair/codes.pdf", Cancel),
            Cancel
        );
        Assert.Contains("Zoé", await engine.RunAsync("pdftotext badges.pdf -"), StringComparison.Ordinal);
        // Check that the image has time zone data. Without it, the API would not have started with this setting.
        Assert.Contains(
            Zone,
            await Client.GetStringAsync("/api/settings?search=Public", Cancel),
            StringComparison.Ordinal
        );
        await using var desk = await ConsoleBrowser.OpenAsync(
            s_site,
            "/console/campaigns",
            Client.DefaultRequestHeaders.Authorization!.Parameter
        );
        await desk.Row("Fair").WaitForAsync();
    }

    private async Task CheckConversionAsync()
    {
        foreach (var name in (string[])["table.xlsx", "photo.heic"])
        {
            var pin = (string?)(await PostAsync("/print/file", new { filename = name }))["pin"];
            using var content = new ByteArrayContent(
                await File.ReadAllBytesAsync(Path.Combine(engine.RepositoryCopyPath, "tests/samples", name), Cancel)
            );
            using var response = await Client.PutAsync($"/api/print/files/{pin}/document", content, Cancel);
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancel));
        }

        var inside = await engine.RunAsync("docker exec actors-converter-1 bash -c 'env; ls /sys/class/net'");
        Assert.DoesNotMatch("PASSWORD|eth0", inside);
        Assert.Empty((await Client.GetFromJsonAsync<JsonNode>("/readyz", Cancel))!["printing"]!["missing"]!.AsArray());
    }

    /// <summary>
    /// Checks that a failed authentication is attributed to the client's real address, not to the proxy or a forged
    /// X-Forwarded-For address.
    /// </summary>
    private async Task CheckClientAddressAsync()
    {
        var route = (
            await engine.InspectAsync("actors-proxy-1", "{{range .NetworkSettings.Networks}}{{.Gateway}}{{end}}")
        )[0];
        await engine.RunAsync(
            "curl -s --cacert deploy/root.crt -H 'Authorization: Bearer act_wrong' "
                + "-H 'X-Forwarded-For: 203.0.113.7' https://localhost/api/tokens"
        );

        var log = (await Client.GetFromJsonAsync<JsonNode>("/api/audit", Cancel))!["events"]!.AsArray();
        Assert.Equal(route, (string?)log.Last(line => (string?)line!["outcome"] == "wrong")!["address"]);
    }

    private async Task KillAsync(string containers)
    {
        // Use kill -9 on the host. After "docker kill", the container engine would not restart the containers.
        var killed = await engine.InspectAsync(containers, "{{.State.Pid}}");
        await engine.RunAsync($"kill -9 {string.Join(' ', killed)}");

        await CheckScansAsync();
        await CheckPrintingAsync();
        await engine.UntilAsync($"docker exec {containers.Split(' ')[0]} healthcheck");
        Assert.Empty(killed.Append("0").Intersect(await engine.InspectAsync(containers, "{{.State.Pid}}")));
        await engine.UntilAsync("docker exec actors-silo-1 silo status | grep -x '3 active silos'");
    }

    private async Task CheckGracefulStopAsync()
    {
        await engine.RunAsync($"{Compose} stop api silo");

        Assert.Equal(Enumerable.Repeat("0", 6), await engine.InspectAsync(ActorsContainers, "{{.State.ExitCode}}"));
        Assert.Contains(
            "\n0 active silos",
            await engine.RunAsync($"{Compose} run --rm -T --no-deps silo status"),
            StringComparison.Ordinal
        );
        using var unanswered = await Client.GetAsync($"/pointage/configuration?uuid={_reader}", Cancel);
        var log = await engine.RunAsync($"{Compose} logs proxy");
        Assert.Contains("http.log.error", log, StringComparison.Ordinal);
        Assert.DoesNotContain($"{_reader}", log, StringComparison.Ordinal);
    }

    /// <summary>
    /// Rescans the certificates from earlier steps, which must be duplicates. Then scans ten new ones, which must be
    /// admitted. With ten, each silo is likely to handle at least one.
    /// </summary>
    private async Task CheckScansAsync()
    {
        await engine.UntilAsync($"curl --cacert deploy/root.crt {s_site}healthz");
        foreach (var certificate in _admittedCertificates)
        {
            Assert.Equal("duplicate", await CheckScansAsync(certificate));
        }

        foreach (var certificate in Enumerable.Range(0, 10).Select(_ => Guid.NewGuid()))
        {
            await PostAsync($"/qrcode/fair/save-certificate/{certificate}", new { data = new { name = "Zoé" } });
            Assert.Equal("first", await CheckScansAsync(certificate));
            _admittedCertificates.Add(certificate);
        }
    }

    private async Task<string?> CheckScansAsync(Guid certificate)
    {
        var scan = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0,
        };
        string? outcome = null;
        await Engine.UntilAsync("a confirmed scan", async () =>
        {
            var response = await PostAsync($"/pointage/?uuid={_reader}", new { events = new[] { scan }, limit = 1 });
            outcome = (string?)response["data"]!["outcomes"]![$"{scan.@event}"]!["outcome"];
            return outcome != "unconfirmed";
        });
        return outcome;
    }

    private async Task CheckPrintingAsync()
    {
        var content = PdfBuilder.OfLength(5_000_000);
        await PostAsync(
            "/print/is_union_member",
            new
            {
                users = new[]
                {
                    new
                    {
                        username = "Ada",
                        union_number = "1815",
                        student_number = (string?)null,
                    },
                },
            }
        );
        var pin = (string?)
            (
                await PostAsync(
                    "/print/file",
                    new
                    {
                        surname = "Ada",
                        number = "1815",
                        filename = "a.pdf",
                    }
                )
            )["pin"];
        using var part = new ByteArrayContent(content) { Headers = { ContentType = new("application/pdf") } };
        using var form = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        await PostAsync($"/print/file/{pin}", form);
        var token = (string?)(await PostAsync("/api/print/terminals", new { name = "Hall" }))["token"];
        await using var terminal = await WindowsTerminal.ConnectAsync(s_site, token, Cancel, CreateTrustingHandler());
        var code = (string?)(await terminal.ReadUntilAsync("qr_token", Cancel))["qr_token"];
        Assert.StartsWith($"{s_site}print#qr=", code, StringComparison.Ordinal);

        await PostAsync("/print/qr", new { qr_token = code, files = new[] { pin } });

        Assert.Equal(
            content,
            Assert.Single(await terminal.DownloadFilesAsync(await terminal.ReadUntilAsync("files", Cancel), Cancel))
        );
    }

    /// <summary>
    /// Posts a request, retrying while the response has a Retry-After header or is an expected 502 from the proxy.
    /// </summary>
    private async Task<JsonNode> PostAsync(string path, object body)
    {
        var text = "";
        await Engine.UntilAsync(path, async () =>
        {
            using var response = await Client.PostAsync(path, body as HttpContent ?? JsonContent.Create(body), Cancel);
            text = await response.Content.ReadAsStringAsync(Cancel);
            var mayRetry =
                response.Headers.RetryAfter is not null
                || (_mayProxyFail && response.StatusCode is HttpStatusCode.BadGateway);
            Assert.True(response.IsSuccessStatusCode || mayRetry, $"{path}: {response.StatusCode} {text}");
            return response.IsSuccessStatusCode;
        });
        return JsonNode.Parse(text)!;
    }

    private SocketsHttpHandler CreateTrustingHandler()
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        policy.CustomTrustStore.ImportFromPemFile(Path.Combine(engine.RepositoryCopyPath, "deploy/root.crt"));
        return new SocketsHttpHandler
        {
            SslOptions = { CertificateChainPolicy = policy },
            PooledConnectionIdleTimeout = TimeSpan.FromSeconds(2),
        };
    }

    private async Task RunStepAsync(string name, Func<Task> step)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        await step();
        output.WriteLine($"{name}: {TimeProvider.System.GetElapsedTime(startedAt).TotalSeconds:0} s");
    }
}
