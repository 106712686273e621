namespace Actors.SystemTests.Cluster;

/// <summary>Tests webhooks in a cluster, where an API process registers them and a silo delivers them.</summary>
[Collection(ClusterFixture.CollectionName)]
public sealed class ClusterWebhookTests(ClusterFixture fixture)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Webhook_WithAlertsFromSeveralSilos_ReceivesThemInOrder()
    {
        await using var receiver = await WebhookReceiver.StartAsync();
        using var admin = fixture.Cluster.Apis[0].Process.CreateClient();
        var hook = new Api.Webhooks.WebhookBody("CRM", receiver.Url, ["alert.opened"], "it@example.org");
        using var created = await admin.PostAsJsonAsync("/api/webhooks", hook, Cancellation);
        created.EnsureSuccessStatusCode();
        var dossiers = Enumerable
            .Range(9_000, 10)
            .Select(number => new SampleDossier().WithNumber(number).WithDates(new(2026, 1, 1), ends: null))
            .ToList();
        foreach (var dossier in dossiers)
        {
            using var saved = await admin.PutAsJsonAsync($"/api/dossiers/{dossier.Key}", dossier.Json, Cancellation);
            saved.EnsureSuccessStatusCode();
        }

        var arrived = new List<string?>();
        while (!arrived.Contains(dossiers[^1].Key))
        {
            arrived.Add((string?)(await receiver.WaitForNextWebhookAsync()).Data["dossier"]);
        }

        using var deleted = await admin.DeleteAsync(created.Headers.Location, Cancellation);
        Assert.Equal(dossiers.Select(dossier => dossier.Key), arrived.Distinct());
    }
}
