using System.Diagnostics;
using Actors.Silo.Telemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace Actors.Api.Tests.Telemetry;

/// <summary>One process on SQLite; Deploy.Tests has the same for a cluster.</summary>
public sealed class OpenTelemetryTests(ApiFactory plain) : IClassFixture<ApiFactory>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scans_ThatShareCommits_EachHaveATraceToTheStatement_WithoutKeys()
    {
        await using var collector = await TraceCollector.StartAsync();
        var metrics = $"127.0.0.1:{LoopbackPorts.Next()}";
        await using var api = await ApiProcess.StartAsync(Cancel, [.. collector.Settings, $"--Prometheus:Listen={metrics}"]);
        using var client = api.CreateClient();
        Assert.Matches("actors_tallying_scans_total.*Unconfirmed.* 0", await client.GetStringAsync(new Uri($"http://{metrics}/metrics"), Cancel));
        Assert.Equal(HttpStatusCode.NotFound, (await client.GetAsync("/metrics?access_token=act_secret".ToUri(), Cancel)).StatusCode);
        (await client.PutAsJsonAsync("/api/campaigns/secret-party", new { name = "Door" }, Cancel)).EnsureSuccessStatusCode();
        var people = Enumerable.Range(0, RequestSampler.MaxChildren + 20).Select(_ => new { uuid = Guid.NewGuid(), data = new { name = "Lovelace" } }).ToList();
        (await client.PostAsJsonAsync("/api/campaigns/secret-party/certificates", people, Cancel)).EnsureSuccessStatusCode();

        await Task.WhenAll(people.Take(12).Select(async person =>
        {
            var reader = Guid.NewGuid();
            (await client.PostAsJsonAsync($"/qrcode/secret-party/save-reader/{reader}", new { name = "Door", tally = true }, Cancel)).EnsureSuccessStatusCode();
            var scan = new { certificate = person.uuid, @event = Guid.NewGuid(), timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() };
            (await client.PostAsJsonAsync($"/pointage/?uuid={reader}", new { events = new[] { scan } }, Cancel)).EnsureSuccessStatusCode();
        }));

        var paths = await collector.WaitForPathsAsync("POST /pointage", "INSERT INTO tally_event", 12, Cancel);
        Assert.Equal(12, paths.DistinctBy(path => path[^1].Trace).Count());
        Assert.All(paths, path => Assert.Matches("IReaderGrain.*ICertificateGrain.*SQL write$", string.Join(' ', path.Select(span => span.Name))));
        // The statement that writes the batch's audit record joins the trace from outside, beyond the limit.
        var mostChildren = collector.Spans.CountBy(span => span.Parent).Max(children => children.Value);
        Assert.InRange(mostChildren, RequestSampler.MaxChildren, RequestSampler.MaxChildren + 1);
        Assert.All(collector.Spans.Where(span => span.Parent is ""), root => Assert.Matches("^(GET$|PUT /|POST /)", root.Name));
        Assert.All(collector.Spans, span => Assert.DoesNotMatch("[0-9a-f]{8}-?[0-9a-f]{4}-?4[0-9a-f]{3}|secret-party|act_|Lovelace", span.Text));
    }

    [Fact]
    public void Span_OfAFailure_KeepsNoTextOfIt()
    {
        using var span = new Activity("call").SetTag("exception.message", "Ada").SetTag("exception.type", "IOException")
            .AddException(new IOException("Ada")).SetStatus(ActivityStatusCode.Error, "Ada");
        using var scrubber = new SpanScrubber();

        scrubber.OnEnd(span);

        Assert.Equal("exception.type", Assert.Single(span.TagObjects).Key);
        Assert.Empty(Assert.Single(span.Events).Tags);
        Assert.Equal((ActivityStatusCode.Error, null), (span.Status, span.StatusDescription));
    }

    [Fact]
    public void Server_WithoutACollector_HasNothingThatMeasures()
    {
        Assert.Null(plain.Services.GetService<TracerProvider>());
        Assert.Null(plain.Services.GetService<MeterProvider>());
        Assert.DoesNotContain(plain.Services.GetServices<IOutgoingGrainCallFilter>(), filter => filter.GetType().Name.StartsWith("Activity", StringComparison.Ordinal));
    }
}
