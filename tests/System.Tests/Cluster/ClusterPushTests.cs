namespace Actors.SystemTests.Cluster;

/// <summary>Notifications of a cluster: several silos send, and nobody misses anything when one of them dies.</summary>
[Collection(FaultFixture.Name)]
public sealed class ClusterPushTests(FaultFixture fixture)
{
    // enough that each silo has some to send
    private const int Users = 48;
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(6);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private ProcessCluster Cluster => fixture.Cluster;

    [Fact]
    public async Task Messages_UnderWayWhenASiloDies_ComeFromTheOthers()
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Patience);
        await using var service = await PushServiceDouble.StartAsync();
        using var portal = Cluster.Apis[0].Process.CreateClient();
        var users = Enumerable.Range(0, Users).Select(number => $"cluster-{number}").ToList();
        foreach (var user in users)
        {
            await SubscribeAsync(portal, service, user, bound.Token);
        }

        var answers = new TaskCompletionSource();
        service.Answer = (_, _) => answers.Task;
        using var sent = await portal.PostAsJsonAsync("/api/notifications".ToUri(), new { users, origin = "permits", summary = "Closed on Monday" }, bound.Token);
        var id = (string)(await sent.ReadJsonAsync())["id"]!;
        await UntilAsync(portal, $"/api/notifications/{id}", body => (bool)body["done"]! && service.Requests >= Users, bound.Token);

        await Cluster.Silos[1].Process.KillAsync();
        answers.SetResult();

        // asked at the other server
        using var other = Cluster.Apis[1].Process.CreateClient();
        await UntilAsync(other, $"/api/notifications/{id}", body => (long?)body["counts"]!["sent"] == Users, bound.Token);
        var told = new Dictionary<string, string>(StringComparer.Ordinal);
        var keys = new HashSet<string>(StringComparer.Ordinal);
        while (told.Count < Users || service.HasMore)
        {
            var message = await service.NextAsync(bound.Token);
            keys.Add(VapidProof.Read(message.Headers["authorization"], service.Origin, TimeProvider.System.GetUtcNow()).Key);

            // what came twice has the same topic: the browser shows it once
            Assert.Equal(message.Headers["topic"], told.GetValueOrDefault(message.Endpoint) ?? (told[message.Endpoint] = message.Headers["topic"]));
        }

        Assert.Single(keys);
        Assert.Empty(service.Wrong);
        await Cluster.Silos[1].StartAsync(bound.Token);
        await Cluster.UntilWholeAsync(bound.Token);
    }

    private static async Task SubscribeAsync(HttpClient portal, PushServiceDouble service, string user, CancellationToken cancellationToken)
    {
        using var minted = await portal.PostAsync($"/api/users/{user}/tokens".ToUri(), content: null, cancellationToken);
        using var request = new HttpRequestMessage(HttpMethod.Post, "/push/subscriptions") { Content = JsonContent.Create(service.Subscribe().ToJson()) };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", (string)(await minted.ReadJsonAsync())["token"]!);
        using var answer = await portal.SendAsync(request, cancellationToken);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync(cancellationToken));
    }

    private static async Task UntilAsync(HttpClient client, string path, Predicate<JsonNode> holds, CancellationToken cancellationToken)
    {
        while (true)
        {
            using var answer = await client.GetAsync(path.ToUri(), cancellationToken);
            if (answer.IsSuccessStatusCode && holds(await answer.ReadJsonAsync()))
            {
                return;
            }

            await Task.Delay(Pause, TimeProvider.System, cancellationToken);
        }
    }
}
