namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the time from a QR code appearing in front of the camera to the scan result appearing on the phone's
/// screen. The fake camera plays a video of many QR codes.
/// </summary>
internal static class ScanResultLatency
{
    private const int QrCodeCount = 45;
    private const int DecoderRounds = 240;
    private static readonly TimeSpan s_runTimeout = TimeSpan.FromSeconds(100);

    public static async Task RunAsync(string[] arguments)
    {
        foreach (var mode in arguments is [] ? ["online", "offline"] : arguments)
        {
            await MeasureAsync(isOffline: mode == "offline");
        }
    }

    private static async Task MeasureAsync(bool isOffline)
    {
        await using var api = await ApiProcess.StartAsync(CancellationToken.None);
        using var door = await CampaignClient.CreateAsync(api, "bench", CancellationToken.None);
        var certificates = new List<(string Id, string QrText)>();
        for (var i = 0; i < QrCodeCount; i++)
        {
            certificates.Add(await door.AddCertificateAsync($"Guest {i}", CancellationToken.None));
        }

        var address = await door.AddReaderAsync("Door", CancellationToken.None);
        await using var phone = await Phone.CreateAsync("film.mjpeg");
        await ScanResultVideo.WriteAsync(phone.VideoPath, [.. certificates.Select(certificate => certificate.QrText)]);
        await phone.OpenAsync();
        if (isOffline)
        {
            // Load the page once while online, to install its service worker. The video restarts when the browser
            // reopens.
            await phone.Page.GotoAsync(address.ToString());
            await phone.Page.WaitForFunctionAsync("() => navigator.serviceWorker.controller !== null");
            await phone.CloseAsync();
            await api.KillAsync();
            await phone.OpenAsync();
        }

        await phone.Page.AddInitScriptAsync(ScanResultScripts.RecordTimingsScript);
        await phone.Page.GotoAsync(address.ToString());
        await phone.Page.WaitForFunctionAsync(
            "count => Object.keys(answerOnScreen.shown).length === count && "
                + "Object.keys(answerOnScreen.answers).length >= count - 1",
            QrCodeCount,
            new() { Timeout = (float)s_runTimeout.TotalMilliseconds, PollingInterval = 1_000 }
        );
        await phone.Page.WaitForTimeoutAsync(1_000);
        var seen = await phone.Page.EvaluateAsync<JsonElement>("() => answerOnScreen");
        PrintReport(isOffline ? "offline" : "online", [.. certificates.Select(certificate => certificate.Id)], seen);
        foreach (var thorough in new[] { false, true })
        {
            var alone = await phone.Page.EvaluateAsync<double[][]>(
                ScanResultScripts.MeasureDecoderScript,
                new { rounds = DecoderRounds, thorough }
            );
            Console.WriteLine(
                $"  baseline, the decoder alone, {(thorough ? "thorough" : "quick")}: {FormatPercentiles(alone[0])} "
                    + $"with a code, {FormatPercentiles(alone[1])} without"
            );
        }
    }

    private static void PrintReport(string mode, string[] certificates, JsonElement seen)
    {
        var shown = seen.GetProperty("shown");
        var answers = seen.GetProperty("answers");
        var decoded = seen.GetProperty("decoded");
        var fromCapture = new List<double>();
        var fromPresentation = new List<double>();
        var waiting = new List<double>();
        var decoding = new List<double>();
        var deciding = new List<double>();
        var missed = 0;
        var tones = new SortedDictionary<string, int>(StringComparer.Ordinal);
        for (var i = 0; i < certificates.Length; i++)
        {
            var number = i.ToString(CultureInfo.InvariantCulture);
            if (
                !answers.TryGetProperty(certificates[i], out var answer)
                || answer.GetProperty("drawn").ValueKind != JsonValueKind.Number
                || !decoded.TryGetProperty(number, out var decoder)
            )
            {
                missed++;
                continue;
            }

            var frame = shown.GetProperty(number);
            var (presented, drawn) = (
                frame.GetProperty("presented").GetDouble(),
                answer.GetProperty("drawn").GetDouble()
            );
            var (sent, replied) = (decoder.GetProperty("sent").GetDouble(), decoder.GetProperty("replied").GetDouble());
            fromPresentation.Add(drawn - presented);
            waiting.Add(sent - presented);
            decoding.Add(replied - sent);
            deciding.Add(drawn - replied);
            if (frame.GetProperty("captured").ValueKind == JsonValueKind.Number)
            {
                fromCapture.Add(drawn - frame.GetProperty("captured").GetDouble());
            }

            var tone =
                answer.GetProperty("tone").GetString()
                + (answer.GetProperty("local").GetString() == "true" ? ", local" : "");
            tones[tone] = tones.GetValueOrDefault(tone) + 1;
        }

        var seconds =
            (seen.GetProperty("lastFrameAt").GetDouble() - seen.GetProperty("firstFrameAt").GetDouble()) / 1_000;
        Console.WriteLine(
            $"{mode}: {string.Join(", ", tones.Select(tone => $"{tone.Value} {tone.Key}"))}, {missed} missed; "
                + $"camera {seen.GetProperty("frames").GetDouble() / seconds:0.0} frames/s"
        );
        Console.WriteLine($"  first frame captured to result drawn:  {FormatPercentiles(fromCapture)}");
        Console.WriteLine($"  first frame presented to result drawn: {FormatPercentiles(fromPresentation)}");
        Console.WriteLine(
            $"    of which until a frame with the code goes to the decoder: {FormatPercentiles(waiting)}"
        );
        Console.WriteLine(
            $"    of which until the decoder has its text:                  {FormatPercentiles(decoding)}"
        );
        Console.WriteLine(
            $"    of which until the result is drawn:                       {FormatPercentiles(deciding)}"
        );
        Console.WriteLine(
            $"      each write to the phone's database: {FormatPercentiles(GetDurations(seen.GetProperty("writes")))}"
        );
        Console.WriteLine(
            $"      each call to the hub:               {FormatPercentiles(GetDurations(seen.GetProperty("asks")))}"
        );
    }

    private static double[] GetDurations(JsonElement spans) =>
        [.. spans.EnumerateArray().Select(span => span[1].GetDouble() - span[0].GetDouble())];

    private static string FormatPercentiles(IReadOnlyCollection<double> milliseconds)
    {
        if (milliseconds.Count == 0)
        {
            return "none";
        }

        var sorted = milliseconds.Order().ToArray();
        double At(double share) => sorted[(int)Math.Min(sorted.Length - 1, share * sorted.Length)];
        return $"p50 {At(0.5):0} ms, p95 {At(0.95):0} ms, max {sorted[^1]:0} ms ({sorted.Length})";
    }
}
