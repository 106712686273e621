namespace Actors.Bench.Rehearsal;

/// <summary>A volunteer who checks visitors in with the scanner page, in a real browser.</summary>
internal sealed class PhoneDoor(string name, string zone, CameraPhone phone)
    : Door(name, zone, s_pause),
        IAsyncDisposable
{
    private const int RescanIntervalMs = 5_000;
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);

    public CameraPhone Phone => phone;

    public ValueTask DisposeAsync() => phone.DisposeAsync();

    protected override async Task<ShownAnswer> ScanAsync(Festival festival, Guid ticket)
    {
        var code = await festival.ReadQrTextAsync(ticket);

        // While the page says "Not confirmed", the volunteer scans the ticket again, as the page asks.
        await phone.EvaluateAsync(
            $$"""
            self.rescan = setInterval(() => document.querySelector('#answer[open][data-tone=unconfirmed]')
              && ({{SystemKit.Phone.TypeAsScannerScript}})({{JsonSerializer.Serialize(code)}}), {{RescanIntervalMs}})
            """
        );
        var startedAt = Stopwatch.GetTimestamp();
        var result = await phone.ScanAsync(code);
        var wait = Stopwatch.GetElapsedTime(startedAt);
        await phone.EvaluateAsync("clearInterval(self.rescan)");
        var answer = result.Split(':')[0] switch
        {
            "admitted" => Answers.Admitted,
            "duplicate" => Answers.Duplicate,
            "refused" => ShownAnswer.Refused,
            _ => result,
        };
        return new(ticket, answer, wait);
    }
}
