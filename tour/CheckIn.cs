using Microsoft.AspNetCore.SignalR.Client;
using static Actors.Tour.TourClient;

namespace Actors.Tour;

/// <summary>Two readers at the doors of one event. See docs/reference/reader-protocol.md.</summary>
internal static class CheckIn
{
    public static async Task ShowAsync(TourClient tour)
    {
        Chapter("Check-in", "Simulated: the two phones. Each reader and each ticket is a grain.");
        var campaign = $"tour-{tour.RunId}";

        tour.Step("Create an event, with two tickets and two readers.");
        await tour.AsAdminAsync($"PUT /api/campaigns/{campaign}", new { name = "Tour" });
        var ada = await SaveAsync("save-certificate", new { data = new { name = "Ada Lovelace" } });
        var alan = await SaveAsync("save-certificate", new { data = new { name = "Alan Turing" } });
        var north = await SaveAsync("save-reader", new { name = "North", pointage = true });
        var south = await SaveAsync("save-reader", new { name = "South", pointage = true });

        tour.Step("South connects with SignalR. North admits Ada, and South is told through gossip.");
        var told = new TaskCompletionSource<JsonNode>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(tour.Address, $"/hubs/readers?reader={south}"))
            .Build();
        hub.On<JsonNode>("Events", push =>
        {
            if (push["events"]!.AsArray().FirstOrDefault(seen => (string?)seen!["certificate"] == ada) is { } entry)
            {
                told.TrySetResult(entry);
            }
        });
        await hub.StartAsync(tour.Cancellation);

        // Pushes are only hints, so a reader calls Sync after every connection.
        await hub.InvokeAsync<JsonNode>("Sync", new { cursor = "" }, tour.Cancellation);
        Check("North's answer", await UploadAsync(ada, answer: "ask", offline: false), "admitted");
        var gossip = await tour.WaitAsync("South's push", told.Task);
        Show("SignalR Events", gossip);
        Check("the door that South was told about", gossip["reader_name"], "North");

        tour.Step("South scans a copy of Ada's ticket, and refuses it.");
        var copy = new
        {
            certificate = ada,
            @event = Guid.NewGuid(),
            timestamp = Now(),
            answer = "ask",
        };
        var refusal = await hub.InvokeAsync<JsonNode>("Scan", copy, tour.Cancellation);
        Show("SignalR Scan", refusal);
        Check("South's answer", refusal["answer"], "duplicate");

        tour.Step("North admits Alan without a network, and uploads that scan later.");
        Check("the stored answer", await UploadAsync(alan, answer: "admitted", offline: true), "admitted");
        var attendance = await tour.AsAdminAsync($"GET /api/campaigns/{campaign}/attendance");
        Check("arrived", attendance["came"], 2);

        async Task<string> SaveAsync(string route, object body) =>
            (string)(await tour.AsAdminAsync($"POST /qrcode/{campaign}/{route}", body))["data"]!["uuid"]!;

        // With the answer "ask", Actors decides. Any other answer reports what the door has already said.
        async Task<JsonNode?> UploadAsync(string certificate, string answer, bool offline)
        {
            // The scan's UUID makes the upload safe to repeat.
            var scan = new
            {
                answer,
                offline,
                certificate,
                @event = $"{Guid.NewGuid()}",
                timestamp = Now(),
            };
            if (offline)
            {
                await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System, tour.Cancellation);
            }

            var sync = new
            {
                events = new[] { scan },
                now = Now(),
                since = "",
            };
            var response = await tour.CallAsync($"POST /pointage/?uuid={north}", sync);
            return response["data"]!["outcomes"]![scan.@event]!["answer"];
        }
    }

    private static long Now() => TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
}
