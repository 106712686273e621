namespace Actors.Bench.Rehearsal;

/// <summary>A door that asks the API directly, for entries and exits. It repeats a scan until it is confirmed.</summary>
internal sealed class Turnstile(string name, string zone, RetryingClient client) : Door(name, zone, s_pause)
{
    private const int ExitPercent = 15;
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(100);

    protected override async Task<ShownAnswer> ScanAsync(Festival festival, Guid ticket)
    {
        var startedAt = Stopwatch.GetTimestamp();
        var scan = new SimulatedScan(ticket, Guid.NewGuid(), Reader, TimeProvider.System.GetUtcNow(), IsOnline: true)
        {
            Type = Random.Shared.Next(100) < ExitPercent ? SimulatedScan.ExitType : SimulatedScan.EntryType,
            Zone = Zone,
            Answer = Answers.Ask,
        };
        while (true)
        {
            var body = new
            {
                protocol = 2,
                limit = 1,
                events = new[] { scan.ToRequestProperties() },
            };
            var response = await client.PostAsync($"/pointage/?uuid={Reader}", body);
            var result = response.GetProperty("data").GetProperty("outcomes").GetProperty($"{scan.Event}");
            if (result.GetProperty("outcome").GetString() != ObservedScan.UnconfirmedOutcome)
            {
                return new(ticket, result.GetProperty("answer").GetString()!, Stopwatch.GetElapsedTime(startedAt));
            }

            Cluster.Check.That(Stopwatch.GetElapsedTime(startedAt) < Poll.Timeout);
            await Task.Delay(s_pause, TimeProvider.System);
        }
    }
}
