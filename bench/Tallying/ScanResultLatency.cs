namespace Actors.Bench.Tallying;

/// <summary>
/// Measures the time from a QR code appearing in front of the camera to the scan result appearing on the phone's
/// screen. The fake camera plays a video of many QR codes. If <c>ACTORS_BASELINE</c> names the published programs of
/// another commit, they are measured too.
/// </summary>
internal static class ScanResultLatency
{
    private const int DefaultTicketCount = 45;
    private const int DecoderRoundsPerTicket = 5;

    public static async Task RunAsync(string[] arguments)
    {
        var number = arguments.FirstOrDefault(argument => argument.All(char.IsAsciiDigit));

        // A frame has eight bits for the index of its ticket.
        var ticketCount = number is null ? DefaultTicketCount : byte.Parse(number, CultureInfo.InvariantCulture);
        var modes = arguments.Where(argument => argument is "online" or "offline").ToArray();
        foreach (var mode in modes is [] ? ["online", "offline"] : modes)
        {
            var isOffline = mode == "offline";
            var current = await MeasureAsync(publishFolder: null, isOffline, ticketCount);
            if (Environment.GetEnvironmentVariable("ACTORS_BASELINE") is { } baselineFolder)
            {
                var baseline = await MeasureAsync(baselineFolder, isOffline, ticketCount);
                Console.WriteLine($"{mode}: p50 {current:0} ms against {baseline:0} ms, {current / baseline:0.00} ×");
            }
        }
    }

    /// <summary>Prints the timings, and returns the median from capture to result, in milliseconds.</summary>
    private static async Task<double> MeasureAsync(string? publishFolder, bool isOffline, int ticketCount)
    {
        await using var api = await ApiProcess.StartPublishedAsync(publishFolder, CancellationToken.None);
        using var door = await CampaignClient.CreateAsync(api, "bench", CancellationToken.None);
        var certificates = new List<(string Id, string QrText)>();
        for (var i = 0; i < ticketCount; i++)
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
            ticketCount,
            new() { Timeout = 30_000 + (2_000 * ticketCount), PollingInterval = 1_000 }
        );
        await phone.Page.WaitForTimeoutAsync(1_000);
        var seen = await phone.Page.EvaluateAsync<JsonElement>("() => answerOnScreen");
        var title = $"{publishFolder ?? "this commit"}, {(isOffline ? "offline" : "online")}";
        var median = PrintReport(title, [.. certificates.Select(certificate => certificate.Id)], seen);
        if (publishFolder is null)
        {
            await MeasureDecoderAsync(phone, DecoderRoundsPerTicket * ticketCount);
        }

        return median;
    }

    private static async Task MeasureDecoderAsync(Phone phone, int rounds)
    {
        foreach (var thorough in new[] { false, true })
        {
            var alone = await phone.Page.EvaluateAsync<double[][]>(
                ScanResultScripts.MeasureDecoderScript,
                new { rounds, thorough }
            );
            Console.WriteLine(
                $"  the decoder alone, {(thorough ? "thorough" : "quick")}: {FormatPercentiles(alone[0])} "
                    + $"with a code, {FormatPercentiles(alone[1])} without"
            );
        }
    }

    private static double PrintReport(string title, string[] certificates, JsonElement seen)
    {
        var shown = seen.GetProperty("shown");
        var answers = seen.GetProperty("answers");
        var decoded = seen.GetProperty("decoded");
        var fromCapture = new List<double>();
        var fromPresentation = new List<double>();
        var waiting = new List<double>();
        var decoding = new List<double>();
        var deciding = new List<double>();
        var writeStarts = seen.GetProperty("writes").EnumerateArray().Select(span => span[0].GetDouble()).ToArray();
        var writesBeforeResult = 0;
        var firstDecodedAt = double.MaxValue;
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
            writesBeforeResult += writeStarts.Count(start => start >= replied && start < drawn);
            firstDecodedAt = Math.Min(firstDecodedAt, replied);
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
            $"{title}: {string.Join(", ", tones.Select(tone => $"{tone.Value} {tone.Key}"))}, {missed} missed; "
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
        double scanCount = deciding.Count;
        var allWrites = writeStarts.Count(start => start >= firstDecodedAt);
        Console.WriteLine(
            $"  writes to the phone's database per scan: {allWrites / scanCount:0.0}, "
                + $"of which {writesBeforeResult / scanCount:0.0} start between decoding and the result"
        );
        return fromCapture.Order().Skip(fromCapture.Count / 2).FirstOrDefault(double.NaN);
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
