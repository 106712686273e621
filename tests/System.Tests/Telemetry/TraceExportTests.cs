using Actors.Silo.Telemetry;

namespace Actors.SystemTests.Telemetry;

/// <summary>Tests trace export for one process on SQLite. Deploy.Tests covers a cluster.</summary>
public sealed class TraceExportTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Traces_OfScansCommittedTogether_EachReachTheSqlStatementAndContainNoSecrets()
    {
        await using var collector = await TraceCollector.StartAsync();
        var metrics = $"127.0.0.1:{LoopbackPorts.Allocate()}";
        await using var api = await ApiProcess.StartAsync(
            Cancellation,
            [.. collector.ExporterArguments, $"--Prometheus:Listen={metrics}"]
        );
        using var client = api.CreateClient();
        Assert.Matches(
            "actors_tallying_scans_total.*Unconfirmed.* 0",
            await client.GetStringAsync(new Uri($"http://{metrics}/metrics"), Cancellation)
        );
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await client.GetAsync("/metrics?access_token=act_secret".ToUri(), Cancellation)).StatusCode
        );
        (
            await client.PutAsJsonAsync("/api/campaigns/secret-party", new { name = "Door" }, Cancellation)
        ).EnsureSuccessStatusCode();
        var people = Enumerable
            .Range(0, RequestSampler.MaxChildSpans + 20)
            .Select(_ => new { id = Guid.NewGuid(), data = new { name = "Lovelace" } })
            .ToList();

        // New tickets are inserted together. Saving them again calls each one's grain, which exceeds the span limit.
        for (var round = 0; round < 2; round++)
        {
            (
                await client.PostAsJsonAsync("/api/campaigns/secret-party/certificates/batch", people, Cancellation)
            ).EnsureSuccessStatusCode();
        }

        await Task.WhenAll(
            people
                .Take(12)
                .Select(async person =>
                {
                    var reader = Guid.NewGuid();
                    (
                        await client.PostAsJsonAsync(
                            $"/qrcode/secret-party/save-reader/{reader}",
                            new { name = "Door", tally = true },
                            Cancellation
                        )
                    ).EnsureSuccessStatusCode();
                    var scan = new
                    {
                        certificate = person.id,
                        @event = Guid.NewGuid(),
                        timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds(),
                    };
                    (
                        await client.PostAsJsonAsync(
                            $"/pointage/?uuid={reader}",
                            new { events = new[] { scan } },
                            Cancellation
                        )
                    ).EnsureSuccessStatusCode();
                })
        );

        var paths = await collector.WaitForSpanPathsAsync(
            "POST /pointage",
            "INSERT INTO tally_event",
            12,
            Cancellation
        );
        Assert.Equal(12, paths.DistinctBy(path => path[^1].TraceId).Count());
        Assert.All(paths, path =>
            Assert.Matches(
                "IReaderGrain.*ICertificateGrain.*SQL write$",
                string.Join(' ', path.Select(span => span.Name))
            )
        );
        // The sampler limits the number of child spans per span. Allow one extra, because the span that writes the
        // audit record does not count towards that limit.
        var maxChildren = collector.Spans.CountBy(span => span.ParentId).Max(children => children.Value);
        Assert.InRange(maxChildren, RequestSampler.MaxChildSpans, RequestSampler.MaxChildSpans + 1);
        Assert.All(collector.Spans.Where(span => span.ParentId is ""), root =>
            Assert.Matches("^(GET$|PUT /|POST /)", root.Name)
        );
        Assert.All(collector.Spans, span =>
            Assert.DoesNotMatch("[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}|secret-party|act_|Lovelace", span.RawText)
        );
    }
}
