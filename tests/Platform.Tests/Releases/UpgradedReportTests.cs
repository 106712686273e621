using Actors.Http;
using Actors.Platform.Tests.Stores;
using Actors.Privacy;

namespace Actors.Platform.Tests.Releases;

/// <summary>Tests that the totals which an upgrade has filled outlive the records of each release.</summary>
public sealed class UpgradedReportTests
{
    /// <summary>Time for the prints, meetings and messages that were under way at the stop to end.</summary>
    private static readonly TimeSpan s_closing = TimeSpan.FromDays(2);

    /// <summary>An event is anonymised two weeks after a warning, and only if the jobs have run in between.</summary>
    private static readonly int[] s_daysBetweenRuns = [15, 16, 16];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public Task Report_AfterAllRetentionPeriods_IsTheSame() => AssertSameReportAsync("2.3");

    [Theory]
    [Slow]
    [MemberData(nameof(FixtureTests.Folders), MemberType = typeof(FixtureTests))]
    public Task Report_OfEveryRelease_OutlivesAllRetentionPeriods(string format) => AssertSameReportAsync(format);

    private static async Task AssertSameReportAsync(string format)
    {
        var fixture = new Fixture(format, Fixture.Embedded);
        var clock = new HostClock(fixture.Answers.StoppedAt);
        await using var api = fixture.CreateApi();
        api.Settings["Mail:Enabled"] = "false";
        api.ConfigureServices = services =>
        {
            clock.AddTo(services);
            services.AddSingleton(new OutboundConnections(new(), new RefusingNetwork()));
        };
        fixture.UnpackFolder(api.DataPath);
        await api.StartAsync();
        using var admin = api.CreateClientWithToken(fixture.Answers.Settings["Admin:Token"]);
        var lastDay = DateOnly.FromDateTime(fixture.Answers.StoppedAt.UtcDateTime);
        var path = $"/api/reports?from={lastDay.AddYears(-1):O}&to={lastDay:O}";
        await clock.AdvanceAsync(s_closing);
        var before = await ReadModulesAsync();
        var factsBefore = await CountFactsAsync();

        var periods = await api.Services.GetRequiredService<RetentionPeriods>().ListAsync(Cancellation);
        await clock.AdvanceAsync(periods.Max(status => status.Period) + TimeSpan.FromDays(366));
        foreach (var days in s_daysBetweenRuns)
        {
            await clock.AdvanceAsync(TimeSpan.FromDays(days));
        }

        Assert.Contains(before.SelectMany(module => module!["figures"]!.AsArray()), figure =>
            (double?)figure!["value"] > 0
        );
        Assert.Equal(before.ToJsonString(), (await ReadModulesAsync()).ToJsonString());
        Assert.True(await CountFactsAsync() < factsBefore, "Retention has deleted no record.");

        async Task<JsonArray> ReadModulesAsync() =>
            (await admin.GetFromJsonAsync<JsonNode>(path, Cancellation))!["modules"]!.AsArray();

        async Task<long> CountFactsAsync() =>
            await api
                .Services.GetRequiredService<Tables>()
                .FindAsync<long>("SELECT count(*) FROM fact", new { }, Cancellation);
    }

    /// <summary>Answers for the partners that the data still names, without opening a connection.</summary>
    /// <remarks>After a failed connection, a job would wait for its retry on a clock that waits for the job.</remarks>
    private sealed class RefusingNetwork : INetwork
    {
        public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
            Task.FromResult<IPAddress[]>([IPAddress.Loopback]);

        public ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken) =>
            ValueTask.FromResult<Stream>(new Refusal());
    }

    /// <summary>A connection that ignores the request.</summary>
    private sealed class Refusal()
        : MemoryStream("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray())
    {
        public override void Write(byte[] buffer, int offset, int count) { }

        public override ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer,
            CancellationToken cancellationToken = default
        ) => ValueTask.CompletedTask;
    }
}
