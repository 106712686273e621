using Actors.TestSilo;
using Npgsql;

namespace Actors.SystemTests.Cluster;

/// <summary>Tests a rush on the public form. The silo that owns the places is killed in each step.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class OverbookingTests
{
    private const string Slug = "rush";
    private const int Visitors = 2_000;
    private const int Places = 300;
    private const string CountSignUpsSql = "SELECT count(*) FROM tally_sign_up";
    private const string CountTicketsSql = "SELECT count(*) FROM tally_certificate";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public async Task SignUp_TwoThousandAtOnceWhileSilosAreKilled_IssuesExactlyTheLimit(int sessionCount)
    {
        await using var mail = await MailServer.StartAsync();
        await using var cluster = await ProcessCluster.StartAsync(
            silos: 2,
            apis: 1,
            Cancellation,
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={mail.Port}",
            "--Mail:Security=none",
            "--Mail:From=library@example.org"
        );
        var secret = await CallGrainsAsync(cluster, grains => PublishAsync(grains, sessionCount));

        var sessions = await QueryAsync<Guid>(cluster, "SELECT id FROM tally_session");
        Assert.Equal(sessionCount, sessions.Length);
        var firstOwner = await FindOwnerAsync(cluster);
        var forms = Task.WhenAll(
            Enumerable
                .Range(0, Visitors)
                .Select(visitor => PostAsync(cluster, visitor, SignUpPageRules.GetPagePath(Slug), sessions))
        );
        await KillOwnerAsync(cluster, firstOwner, CountSignUpsSql, forms);
        await firstOwner.StartAsync(Cancellation);
        await cluster.WaitUntilHealthyAsync(Cancellation);

        // Links from the emails would arrive one by one, and the confirmations would not be concurrent.
        var ids = await QueryAsync<Guid>(cluster, "SELECT id FROM tally_sign_up ORDER BY id");
        Assert.Equal(Visitors, ids.Length);
        var secondOwner = await FindOwnerAsync(cluster);
        var confirmations = Task.WhenAll(
            ids.Select(
                (id, visitor) => PostAsync(cluster, visitor, SignUpLinks.GetPath(Slug, secret, id), sessions: [])
            )
        );
        await KillOwnerAsync(cluster, secondOwner, CountTicketsSql, confirmations);

        Assert.Equal(Places, await CountAsync(cluster, CountTicketsSql));
        Assert.All(await QueryAsync<long>(cluster, $"{CountTicketsSql} GROUP BY session_id"), tickets =>
            Assert.Equal(Places / Math.Max(1, sessionCount), tickets)
        );
        Assert.Equal(Places, await CountAsync(cluster, "SELECT count(DISTINCT recipient) FROM tally_outbox"));
        Assert.Equal(
            Visitors - Places,
            await CountAsync(cluster, $"{CountSignUpsSql} WHERE state = {(int)SignUpState.Waiting}")
        );
    }

    private static async Task<CertificateSecret> PublishAsync(IGrainFactory grains, int sessionCount)
    {
        await grains.GetCampaignGrain(Slug).ApplyAsync(new CampaignChange("A free talk"));
        var start = new DateTimeOffset(2090, 1, 4, 14, 0, 0, TimeSpan.Zero);
        for (var hour = 0; hour < sessionCount; hour++)
        {
            var times = new TimeWindow(start.AddHours(hour), start.AddHours(hour + 1));
            await grains.GetEventSessionsGrain(Slug).AddAsync([times], Places / sessionCount);
        }

        await grains
            .GetSignUpGrain(Slug)
            .SaveSettingsAsync(new(IsPublished: true, Limit: Places), "https://example.org");
        return new((await grains.GetCampaignGrain(Slug).GetSecretAsync())!.Value);
    }

    /// <summary>Activates the grain, and returns its silo.</summary>
    private static Task<ClusterSilo> FindOwnerAsync(ProcessCluster cluster) => CallGrainsAsync(cluster, async grains =>
        {
            var grain = grains.GetSignUpGrain(Slug);
            await grain.GetPlacesAsync();
            var address = await grains.FindSiloAsync(grain);
            return Assert.Single(cluster.Silos, silo => silo.SiloPortRelay.Endpoint.Port == address?.Endpoint.Port);
        });

    /// <summary>Uses a new client each time, because an earlier one may still call a killed gateway.</summary>
    private static async Task<T> CallGrainsAsync<T>(ProcessCluster cluster, Func<IGrainFactory, Task<T>> call)
    {
        using var host = AlarmHost.Build(
            ["--ConnectionStrings:Actors", cluster.DatabaseConnectionString, "--Logging:LogLevel:Default", "None"],
            isSilo: false
        );
        await host.StartAsync(Cancellation);
        var result = await call(host.Services.GetRequiredService<IGrainFactory>());
        await host.StopAsync(Cancellation);
        return result;
    }

    /// <summary>Kills the grain's silo once it has stored some rows, and waits for the requests to succeed.</summary>
    private static async Task KillOwnerAsync(
        ProcessCluster cluster,
        ClusterSilo owner,
        string progressSql,
        Task requests
    )
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        await Poll.UntilAsync(
            async () => requests.IsCompleted || await CountAsync(cluster, progressSql) >= Places / 10,
            Cancellation
        );
        Assert.False(requests.IsCompleted, $"The requests ended before the kill. {requests.Exception?.InnerException}");
        await owner.Process.KillAsync();
        var stored = await CountAsync(cluster, progressSql);
        await requests.WaitAsync(Cancellation);
        var elapsed = TimeProvider.System.GetElapsedTime(startedAt);
        TestContext.Current.TestOutputHelper!.WriteLine($"Killed at {stored} rows. All succeeded after {elapsed}.");
    }

    /// <summary>Posts from the visitor's own address, and again while the page reports the outage.</summary>
    private static async Task PostAsync(ProcessCluster cluster, int visitor, string path, ImmutableArray<Guid> sessions)
    {
        using var deadline = Deadline.Start();
        using var client = cluster.Apis[0].Process.CreateClientFrom($"127.1.{visitor / 250}.{(visitor % 250) + 1}");
        client.Timeout = Timeout.InfiniteTimeSpan;
        using var form = new FormUrlEncodedContent([
            new("name", "Ada"),
            new("email", $"visitor{visitor}@example.org"),
            new("nonce", $"{Guid.NewGuid()}"),
            .. sessions
                .Where((_, index) => index == visitor % sessions.Length)
                .Select(id => KeyValuePair.Create("session", $"{id}")),
        ]);
        while (true)
        {
            using var response = await client.PostAsync(new Uri(path, UriKind.Relative), form, deadline.Token);
            if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                Assert.Equal(HttpStatusCode.OK, response.StatusCode);
                return;
            }

            await Task.Delay(TimeSpan.FromSeconds(5 + (visitor % 10)), TimeProvider.System, deadline.Token);
        }
    }

    private static async Task<long> CountAsync(ProcessCluster cluster, string sql) =>
        (await QueryAsync<long>(cluster, sql))[0];

    private static async Task<ImmutableArray<T>> QueryAsync<T>(ProcessCluster cluster, string sql)
    {
        await using var connection = new NpgsqlConnection(cluster.DatabaseConnectionString);
        await connection.OpenAsync(Cancellation);
        return await connection.QueryRowsAsync<T>(sql, parameters: null, Cancellation);
    }
}
