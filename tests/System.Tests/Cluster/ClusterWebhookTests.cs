namespace Actors.SystemTests.Cluster;

/// <summary>Tests webhooks in a cluster, where an API process registers them and a silo delivers them.</summary>
[Collection(ClusterFixture.Name)]
public sealed class ClusterWebhookTests(ClusterFixture fixture)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Alerts_OfDossiersOnSeveralSilos_ArriveInOrder()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        using var admin = fixture.Cluster.Apis[0].Process.CreateClient();
        var hook = new Api.Webhooks.WebhookBody("CRM", receiver.Url, ["alert.opened"], "it@example.org");
        using var created = await admin.PostAsJsonAsync("/api/webhooks", hook, Cancel);
        created.EnsureSuccessStatusCode();
        var dossiers = Enumerable
            .Range(9_000, 10)
            .Select(number => new SampleDossier().WithNumber(number).WithDates(new(2026, 1, 1), ends: null))
            .ToList();
        foreach (var dossier in dossiers)
        {
            using var saved = await admin.PutAsJsonAsync($"/api/dossiers/{dossier.Key}", dossier.Json, Cancel);
            saved.EnsureSuccessStatusCode();
        }

        var arrived = new List<string?>();
        while (!arrived.Contains(dossiers[^1].Key))
        {
            arrived.Add((string?)(await receiver.NextAsync()).Data["dossier"]);
        }

        using var deleted = await admin.DeleteAsync(created.Headers.Location, Cancel);
        Assert.Equal(dossiers.Select(dossier => dossier.Key), arrived.Distinct());
    }
}
