using System.Security.Cryptography.X509Certificates;

namespace Actors.Deploy.Tests.Containers;

/// <summary>
/// Follows docs/operate/containers.md to build and start the Docker Compose stack, then tests it through its reverse
/// proxy.
/// </summary>
public sealed class ComposeTests(ContainerEngine engine, ITestOutputHelper output)
    : IClassFixture<ContainerEngine>,
        IDisposable
{
    private const string ComposeCommand = "docker compose -f deploy/compose.yaml";
    private const string ListActorsContainersCommand = $"$({ComposeCommand} ps -aq silo api)";
    private const string TimeZoneId = "Asia/Kathmandu";
    private static readonly Uri s_proxyUrl = new("https://localhost");

    private readonly Guid _readerId = Guid.NewGuid();
    private readonly List<Guid> _admittedCertificates = [];
    private HttpClient? _client;
    private bool _isBadGatewayAllowed;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private HttpClient Client => _client!;

    public void Dispose() => _client?.Dispose();

    /// <summary>This is one long scenario, because the stack takes minutes to build and start.</summary>
    [Fact]
    public async Task Stack_BuiltUsedKilledAndRestored_KeepsEveryScan()
    {
        await using var guide = engine.OpenGuide("docs/operate/containers.md");
        guide.Replacements["$(openssl rand -hex 24)"] =
            $"""'a;b=c, \$d "e" \'f #é'{"\n"}Public__TimeZone={TimeZoneId}""";
        guide.Replacements["5080"] = $"{LoopbackPorts.Allocate()}";
        Assert.Contains(
            "write a password",
            (await engine.Shell.TryRunAsync($"ACTORS_NAME=localhost {ComposeCommand} config", Cancellation)).Output,
            StringComparison.Ordinal
        );

        await RunTimedStepAsync("built and started", async () =>
        {
            var token = (await guide.RunSectionAsync("Start", Cancellation))
                .Split('\n')
                .Single(line => line.StartsWith("act_", StringComparison.Ordinal));
            _client = new HttpClient(CreateHandlerThatTrustsTheProxy())
            {
                BaseAddress = s_proxyUrl,
                DefaultRequestHeaders = { Authorization = new("Bearer", token) },
            };
        });
        await RunTimedStepAsync("confined", CheckContainersAreHealthyAndLockedDownAsync);
        await RunTimedStepAsync("the web files", CheckImageHasAllWebFilesAsync);
        await RunTimedStepAsync("a scan, a print, badges, the console", CheckBasicFeaturesAsync);
        await RunTimedStepAsync("a table and a photo, converted", CheckConversionAsync);
        await RunTimedStepAsync("the client's address", CheckClientAddressAsync);
        await RunTimedStepAsync("the nightly backup, in the volume that a silo shares", () =>
            engine.RetryUntilSuccessAsync("docker exec actors-silo-1 ls /backups | grep 'nightly.backup$'")
        );
        await RunTimedStepAsync("a silo killed", () => KillContainersAndCheckRecoveryAsync("actors-silo-2"));
        await RunTimedStepAsync("an API process and Redis killed", async () =>
        {
            // Allow 502 responses during this step, because Debian's Caddy drops the request body when it retries at
            // another upstream: https://github.com/caddyserver/caddy/issues/7546
            _isBadGatewayAllowed = true;
            await KillContainersAndCheckRecoveryAsync("actors-api-1 actors-redis-1");
            _isBadGatewayAllowed = false;
        });
        await RunTimedStepAsync("scaled", async () =>
            Assert.EndsWith(
                "4 active silos",
                await guide.RunSectionAsync("Inspect and scale", Cancellation),
                StringComparison.Ordinal
            )
        );
        await RunTimedStepAsync("stopped and started", async () =>
        {
            await CheckGracefulStopAsync();
            await engine.RunAsync($"{ComposeCommand} up --wait --no-recreate");
            await CheckScansAsync();
        });
        await RunTimedStepAsync("backed up and restored", async () =>
        {
            await guide.RunNextBlockAsync("Backup and restore", Cancellation);
            await PostAsync("/api/campaigns", new { name = "Later" });
            await guide.RunSectionAsync("Backup and restore", Cancellation);
            await CheckScansAsync();
            Assert.DoesNotContain(
                "Later",
                await Client.GetStringAsync("/api/campaigns", Cancellation),
                StringComparison.Ordinal
            );
        });
        await RunTimedStepAsync("all killed and recreated", async () =>
        {
            // After this stop, the membership table still lists the old silos as active, and the new silos get
            // different IP addresses. The cluster must recover anyway.
            await engine.RunAsync($"docker stop --time 0 $({ComposeCommand} ps -q)");
            // The substitute images are in no registry.
            guide.Replacements["--ignore-buildable"] = "--ignore-buildable --ignore-pull-failures";
            guide.Replacements["build --pull"] = "build";
            await guide.RunSectionAsync("Upgrade or stop", Cancellation);
            await CheckScansAsync();
            await CheckPrintingAsync();
        });
        await RunTimedStepAsync("the API image alone", async () =>
            Assert.Contains("act_", await guide.RunToEndAsync(Cancellation), StringComparison.Ordinal)
        );
    }

    private async Task CheckContainersAreHealthyAndLockedDownAsync()
    {
        output.WriteLine(
            await engine.RunAsync("docker images --format '{{.Repository}} {{.Size}}' | grep -E 'actors-|/base'")
        );
        Assert.Equal(
            Enumerable.Repeat("healthy", 5),
            await engine.InspectAsync(ListActorsContainersCommand, "{{.State.Health.Status}}")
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
        Assert.DoesNotContain(
            "libgssapi",
            await engine.RunAsync($"{ComposeCommand} logs silo api"),
            StringComparison.Ordinal
        );
        var connections = await engine.RunAsync(
            "docker exec actors-postgres-1 psql -U actors -Atc 'SHOW max_connections'"
        );
        Assert.True(int.Parse(connections, CultureInfo.InvariantCulture) > (8 * 18) + (4 * 10), connections);
    }

    private async Task CheckBasicFeaturesAsync()
    {
        await PostAsync("/api/campaigns", new { name = "Fair" });
        await PostAsync($"/qrcode/fair/save-reader/{_readerId}", new { name = "Door", tally = true });
        await CheckScansAsync();
        await CheckPrintingAsync();
        await File.WriteAllBytesAsync(
            Path.Combine(engine.RepositoryCopyPath, "badges.pdf"),
            await Client.GetByteArrayAsync("/api/campaigns/fair/codes.pdf", Cancellation),
            Cancellation
        );
        Assert.Contains("Zoé", await engine.RunAsync("pdftotext badges.pdf -"), StringComparison.Ordinal);
        // Check that the image has time zone data. Without it, the API would not have started with this setting.
        Assert.Contains(
            TimeZoneId,
            await Client.GetStringAsync("/api/settings?search=Public", Cancellation),
            StringComparison.Ordinal
        );
        await using var desk = await ConsoleBrowser.OpenAsync(
            s_proxyUrl,
            "/console/campaigns",
            Client.DefaultRequestHeaders.Authorization!.Parameter
        );
        await desk.Row("Fair").WaitForAsync();
    }

    /// <summary>The image builds the pages without MSBuild, so it can miss a step of web/Actors.Web.proj.</summary>
    private async Task CheckImageHasAllWebFilesAsync()
    {
        const string ListFiles = "find . -type f | LC_ALL=C sort";
        var built = await new Shell(Repository.PathOf("api/wwwroot")).RunAsync(ListFiles, Cancellation);
        var shipped = await engine.RunAsync($"docker exec -w /opt/actors/wwwroot actors-api-1 {ListFiles}");

        Assert.Empty(built.Split('\n').Except(shipped.Split('\n'), StringComparer.Ordinal));
    }

    private async Task CheckConversionAsync()
    {
        foreach (var name in (string[])["table.xlsx", "photo.heic", "fax.tiff", "formulas.pptx"])
        {
            var pin = (string?)(await PostAsync("/print/file", new { filename = name }))["pin"];
            using var content = new ByteArrayContent(
                await File.ReadAllBytesAsync(
                    Path.Combine(engine.RepositoryCopyPath, "tests/samples", name),
                    Cancellation
                )
            );
            using var response = await Client.PutAsync($"/api/print/files/{pin}/document", content, Cancellation);
            Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync(Cancellation));
        }

        var inside = await engine.RunAsync("docker exec actors-converter-1 bash -c 'env; ls /sys/class/net'");
        Assert.DoesNotMatch("PASSWORD|eth0", inside);
        Assert.Empty(
            (await Client.GetFromJsonAsync<JsonNode>("/readyz", Cancellation))!["printing"]!["missing"]!.AsArray()
        );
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

        var log = (await Client.GetFromJsonAsync<JsonNode>("/api/audit", Cancellation))!["items"]!.AsArray();
        Assert.Equal(route, (string?)log.Last(line => (string?)line!["outcome"] == "wrong")!["address"]);
    }

    private async Task KillContainersAndCheckRecoveryAsync(string containers)
    {
        // Use kill -9 on the host. After "docker kill", the container engine would not restart the containers.
        var killed = await engine.InspectAsync(containers, "{{.State.Pid}}");
        await engine.RunAsync($"kill -9 {string.Join(' ', killed)}");

        await CheckScansAsync();
        await CheckPrintingAsync();
        await engine.RetryUntilSuccessAsync($"docker exec {containers.Split(' ')[0]} healthcheck");
        Assert.Empty(killed.Append("0").Intersect(await engine.InspectAsync(containers, "{{.State.Pid}}")));
        await engine.RetryUntilSuccessAsync("docker exec actors-silo-1 silo status | grep -x '3 active silos'");
    }

    private async Task CheckGracefulStopAsync()
    {
        await engine.RunAsync($"{ComposeCommand} stop api silo");

        Assert.Equal(
            Enumerable.Repeat("0", 6),
            await engine.InspectAsync(ListActorsContainersCommand, "{{.State.ExitCode}}")
        );
        Assert.Contains(
            "\n0 active silos",
            await engine.RunAsync($"{ComposeCommand} run --rm -T --no-deps silo status"),
            StringComparison.Ordinal
        );
        using var unanswered = await Client.GetAsync($"/pointage/configuration?uuid={_readerId}", Cancellation);
        var log = await engine.RunAsync($"{ComposeCommand} logs proxy");
        Assert.Contains("http.log.error", log, StringComparison.Ordinal);
        Assert.DoesNotContain($"{_readerId}", log, StringComparison.Ordinal);
    }

    /// <summary>
    /// Rescans the certificates from earlier steps, which must be duplicates. Then scans ten new ones, which must be
    /// admitted. With ten, each silo is likely to handle at least one.
    /// </summary>
    private async Task CheckScansAsync()
    {
        await engine.RetryUntilSuccessAsync($"curl --cacert deploy/root.crt {s_proxyUrl}healthz");
        foreach (var certificate in _admittedCertificates)
        {
            Assert.Equal("duplicate", await ScanUntilConfirmedAsync(certificate));
        }

        foreach (var certificate in Enumerable.Range(0, 10).Select(_ => Guid.NewGuid()))
        {
            await PostAsync($"/qrcode/fair/save-certificate/{certificate}", new { data = new { name = "Zoé" } });
            Assert.Equal("first", await ScanUntilConfirmedAsync(certificate));
            _admittedCertificates.Add(certificate);
        }
    }

    private async Task<string?> ScanUntilConfirmedAsync(Guid certificate)
    {
        var scan = new
        {
            certificate,
            @event = Guid.NewGuid(),
            timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0,
        };
        string? outcome = null;
        await ContainerEngine.RetryUntilSuccessAsync("a confirmed scan", async () =>
        {
            var response = await PostAsync($"/pointage/?uuid={_readerId}", new { events = new[] { scan }, limit = 1 });
            outcome = (string?)response["data"]!["outcomes"]![$"{scan.@event}"]!["outcome"];
            return outcome != "unconfirmed";
        });
        return outcome;
    }

    private async Task CheckPrintingAsync()
    {
        var content = PdfBuilder.LargerThan(5_000_000);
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
        await using var terminal = await WindowsTerminal.ConnectAsync(
            s_proxyUrl,
            token,
            Cancellation,
            CreateHandlerThatTrustsTheProxy()
        );
        var code = (string?)(await terminal.ReadUntilMessageWithAsync("qr_token", Cancellation))["qr_token"];
        Assert.StartsWith($"{s_proxyUrl}print#qr=", code, StringComparison.Ordinal);

        await PostAsync("/print/qr", new { qr_token = code, files = new[] { pin } });

        Assert.Equal(
            content,
            Assert.Single(
                await terminal.DownloadFilesAsync(
                    await terminal.ReadUntilMessageWithAsync("files", Cancellation),
                    Cancellation
                )
            )
        );
    }

    /// <summary>
    /// Posts a request, retrying while the response has a Retry-After header or is an expected 502 from the proxy.
    /// </summary>
    private async Task<JsonNode> PostAsync(string path, object body)
    {
        var text = "";
        await ContainerEngine.RetryUntilSuccessAsync(path, async () =>
        {
            using var response = await Client.PostAsync(
                path,
                body as HttpContent ?? JsonContent.Create(body),
                Cancellation
            );
            text = await response.Content.ReadAsStringAsync(Cancellation);
            var mayRetry =
                response.Headers.RetryAfter is not null
                || (_isBadGatewayAllowed && response.StatusCode is HttpStatusCode.BadGateway);
            Assert.True(response.IsSuccessStatusCode || mayRetry, $"{path}: {response.StatusCode} {text}");
            return response.IsSuccessStatusCode;
        });
        return JsonNode.Parse(text)!;
    }

    private SocketsHttpHandler CreateHandlerThatTrustsTheProxy()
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

    private async Task RunTimedStepAsync(string name, Func<Task> step)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        await step();
        output.WriteLine($"{name}: {TimeProvider.System.GetElapsedTime(startedAt).TotalSeconds:0} s");
    }
}
