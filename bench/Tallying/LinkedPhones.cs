namespace Actors.Bench.Tallying;

/// <summary>
/// Measures how scans spread between three phones in Chromium, each in its own network namespace. The phones first sync
/// through the API. Then the API is killed, and they sync over direct connections in a chain A–B–C.
/// </summary>
internal static class LinkedPhones
{
    private const int Rounds = 30;
    private const int MissedScanCount = 10_000;
    private static readonly TimeSpan s_idleDuration = TimeSpan.FromMinutes(1);

    public static async Task RunAsync()
    {
        await using var api = await ApiProcess.StartAsync(CancellationToken.None);
        using var door = await CampaignClient.CreateAsync(api, "bench", CancellationToken.None);
        await using var wifi = await Wifi.OpenAsync(api.BaseAddress);
        var guests = new Queue<(string Id, string QrText)>();
        while (guests.Count < 3 * Rounds)
        {
            guests.Enqueue(await door.AddCertificateAsync($"Guest {guests.Count}", CancellationToken.None));
        }

        await using var a = await OpenAsync("A");
        await using var b = await OpenAsync("B");
        await using var c = await OpenAsync("C");
        Console.WriteLine(
            $"From a scan at A until another door has received it and reports the same code as "
                + $"\"already seen\"; {Rounds} each."
        );
        Console.WriteLine($"  baseline, through the API:  {await MeasureScansAsync(a, b, guests)}");

        await api.KillAsync();
        // Restart the phones to discard their earlier connection attempts. Those attempts could link the phones too
        // early and spoil the measurement without a link.
        await Task.WhenAll(a.RestartAsync(), b.RestartAsync(), c.RestartAsync());
        var alone = await MeasureIdleAsync(a);
        await b.Host.IsolateAsync(isIsolated: false);
        await LinkAsync(a, b, "A", "B");
        await LinkAsync(c, b, "C", "B");
        var linked = await MeasureIdleAsync(a);
        Console.WriteLine($"  at B, over one link:        {await MeasureScansAsync(a, b, guests)}");
        Console.WriteLine($"  at C, through B:            {await MeasureScansAsync(a, c, guests)}");

        Console.WriteLine("One idle minute with the camera off: traffic sent by A, and the CPU time of its browser.");
        Console.WriteLine($"  baseline, without a link:   {alone}");
        Console.WriteLine($"  with one link:              {linked}");

        await MeasureCatchUpAsync(a, b, c);
        await a.Chromium!.CloseAsync();
        await b.Chromium!.CloseAsync();
        await api.RestartAsync(CancellationToken.None);
        await c.TapInDetailsAsync("sync");
        var uncounted = BuildCountScript("store.index('occupancyChanges').count()");
        var uploadSeconds = await MeasureSecondsUntilAsync(c, $"await {uncounted} === 0");
        Console.WriteLine($"  C uploads them to the API and reads them back:  {uploadSeconds:0.0} s");

        async Task<DoorPhone> OpenAsync(string name)
        {
            var host = await wifi.AddHostAsync();
            await host.IsolateAsync();
            return await DoorPhone.OpenAsync(host, await door.AddReaderAsync(name, CancellationToken.None));
        }
    }

    private static async Task LinkAsync(DoorPhone one, DoorPhone other, string oneName, string otherName)
    {
        await one.PairWithAsync(other);
        await Task.WhenAll(
            one.ExpectTextAsync("doors", $"Connected to {otherName}"),
            other.ExpectTextAsync("doors", $"Connected to {oneName}")
        );
    }

    private static async Task<string> MeasureScansAsync(
        DoorPhone first,
        DoorPhone second,
        Queue<(string Id, string QrText)> guests
    )
    {
        var times = new List<double>();
        for (var round = 0; round < Rounds; round++)
        {
            var (id, code) = guests.Dequeue();
            var scan = $"({Phone.TypeAsScannerScript})({JsonSerializer.Serialize(code)})";
            // Wait for the entry itself. The undo of a question that the API never received may arrive before it.
            var countEntries = BuildCountScript(
                $"store.index('passages').count(IDBKeyRange.bound(['{id}'], ['{id}', []]))"
            );
            await second.EvaluateAsync(
                $$"""
                void (self.answered = new Promise((resolve, reject) => {
                  const changes = new BroadcastChannel('actors'), answer = document.getElementById('answer');
                  changes.onmessage = async () => {
                    if (!await {{countEntries}} || !changes.onmessage) return;
                    changes.onmessage = null;
                    new MutationObserver((_, shown) => {
                      shown.disconnect();
                      answer.dataset.tone === 'duplicate' ? resolve(Date.now()) : reject(new Error('let in twice'));
                      answer.close();
                    }).observe(answer, { attributeFilter: ['open'] });
                    {{scan}};
                  };
                }))
                """
            );
            var began = await first.EvaluateAsync($"[Date.now(), {scan}][0]");
            times.Add(
                double.Parse(await second.EvaluateAsync("answered"), CultureInfo.InvariantCulture)
                    - double.Parse(began, CultureInfo.InvariantCulture)
            );
            await first.TapAsync("answer-dismiss");
            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System);
        }

        var samples = LatencySamples.From(times);
        return $"p50 {samples.Percentile(0.5):0} ms, p95 {samples.Percentile(0.95):0} ms";
    }

    private static async Task<string> MeasureIdleAsync(DoorPhone phone)
    {
        await Task.Delay(s_idleDuration / 2, TimeProvider.System);
        await phone.EvaluateAsync(
            """
            (self.realSend ??= RTCDataChannel.prototype.send), (self.messages = 0),
            (RTCDataChannel.prototype.send = function (text) { messages++; realSend.call(this, text); })
            """
        );
        var processes = (await phone.Host.ListProcessIdsAsync())
            .Where(id => File.ReadAllText($"/proc/{id}/comm").StartsWith("chrom", StringComparison.Ordinal))
            .ToList();
        var (used, sent) = (GetCpuMilliseconds(), await phone.Host.ReadSentTrafficAsync());
        await Task.Delay(s_idleDuration, TimeProvider.System);
        var (packets, bytes) = await phone.Host.ReadSentTrafficAsync();
        return $"{await phone.EvaluateAsync("messages")} messages, {packets - sent.Packets} packets, "
            + $"{(bytes - sent.Bytes) / 1000d:0.0} kB, {GetCpuMilliseconds() - used:0} ms";

        double GetCpuMilliseconds() => processes.Sum(id => ProcessUsage.Read(id).CpuTime.TotalMilliseconds);
    }

    /// <summary>
    /// Measures how long phones take to catch up after a broken connection. The missed scans are inserted directly into
    /// phone A's IndexedDB, and its page then signs and sends them.
    /// </summary>
    private static async Task MeasureCatchUpAsync(DoorPhone a, DoorPhone b, DoorPhone c)
    {
        await a.Host.SetOutOfRangeAsync(isOutOfRange: true);
        await b.ExpectTextAsync("doors", "A: out of range");
        await a.EvaluateAsync(
            $$"""
            new Promise(resolve => indexedDB.open('actors').onsuccess = ({ target }) => {
              const tx = target.result.transaction('pointage', 'readwrite'), store = tx.objectStore('pointage');
              store.index('outbox').getAll([location.pathname.split('/').pop(), 0]).onsuccess = ({ target: { result: unsent } }) => {
                const like = unsent.find(({ passage }) => passage === 'entry');
                for (let i = 0; i < {{MissedScanCount}}; i++) store.add({ ...like, event_uuid: crypto.randomUUID(), certificate_uuid: crypto.randomUUID(), unshared: like.reader });
              };
              tx.oncomplete = () => resolve(new BroadcastChannel('actors').postMessage('events'));
            })
            """
        );
        await a.WaitUntilAsync($"await {BuildCountScript("store.index('unshared').count()")} === 0");
        await a.Host.SetOutOfRangeAsync(isOutOfRange: false);
        await b.ExpectTextAsync("doors", "Connected to A");

        // A phone's scan count is stored in the same transaction as its scans. Counting those would slow them down.
        var phones = BuildRequestScript("phones", "store.getAll()");
        var hasAll = $"(await {phones}).some(({{ count }}) => count >= {MissedScanCount})";
        var seconds = await Task.WhenAll(MeasureSecondsUntilAsync(b, hasAll), MeasureSecondsUntilAsync(c, hasAll));
        Console.WriteLine(
            $"{MissedScanCount} scans from A caught up after a broken link, each one verified and stored."
        );
        Console.WriteLine(
            $"  from the link's return until B has them: {seconds[0]:0.0} s; until C has them, too: {seconds[1]:0.0} s"
        );
    }

    /// <param name="condition">A JavaScript expression.</param>
    private static async Task<double> MeasureSecondsUntilAsync(DoorPhone phone, string condition)
    {
        var began = Stopwatch.GetTimestamp();
        while (await phone.EvaluateAsync(condition) != "true")
        {
            await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System);
        }

        return Stopwatch.GetElapsedTime(began).TotalSeconds;
    }

    private static string BuildCountScript(string request) => BuildRequestScript("pointage", request);

    private static string BuildRequestScript(string store, string request) =>
        $$"""
            new Promise(resolve => indexedDB.open('actors').onsuccess = ({ target: { result: db } }) => {
              const store = db.transaction('{{store}}').objectStore('{{store}}');
              {{request}}.onsuccess = ({ target }) => (db.close(), resolve(target.result));
            })
            """;
}
