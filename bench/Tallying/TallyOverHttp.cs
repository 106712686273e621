namespace Actors.Bench.Tallying;

/// <summary>
/// Measures scan throughput over HTTP with 50 readers. Each reader sends its next request as soon as it gets a
/// response. The API acknowledges a scan only after storing it durably.
/// </summary>
/// <remarks>
/// The load generator and the API process compete for the same cores, so the CPU time of both is printed.
/// </remarks>
internal static class TallyOverHttp
{
    private const int ReaderCount = 50;
    private const int CampaignCount = 20;
    private const int GroupSize = 100;
    private const int ColdCertificateCount = 80_000;
    private const int ColdWarmUpScans = 30_000;
    private static readonly TimeSpan s_measurementDuration = TimeSpan.FromSeconds(5);

    // A new process spends about 20 s under load on JIT compilation. That phase is measured separately.
    private static readonly TimeSpan s_warmUpDuration = TimeSpan.FromSeconds(10);

    public static async Task RunAsync(string[] arguments)
    {
        var rounds = arguments is [var count, ..] ? int.Parse(count, CultureInfo.InvariantCulture) : 3;
        var usesPostgres = arguments is [_, "postgres"];
        await using var door = usesPostgres
            ? await TallyBenchFixture.StartOnPostgresAsync(ReaderCount)
            : await TallyBenchFixture.StartAsync(ReaderCount);
        var warm = await door.CreateCertificatesAsync(2_000);
        await using var spread = await door.SpreadOverCampaignsAsync(CampaignCount);
        var spreadWarm = await spread.CreateCertificatesAsync(2_000);
        using (var load = new TallyLoad(door))
        using (var spreadLoad = new TallyLoad(spread))
        {
            Console.WriteLine(TallyLoad.TableHeader);
            DiskSync.MeasureAndPrint(door.Api.DataPath);
            Console.WriteLine(
                load.MeasureSyncs("a new process: batches of 1", 1, s_measurementDuration, int.MaxValue, _ =>
                    PickRandom(warm)
                )
            );
            Console.WriteLine(
                load.MeasureSyncs("a new process: then batches of 100", 100, s_measurementDuration, int.MaxValue, _ =>
                    PickRandom(warm)
                )
            );
            WarmUp(load, warm);
            _ = spreadLoad.MeasureSyncs(
                "warm-up",
                100,
                s_measurementDuration,
                int.MaxValue,
                PickCertificateOfReadersCampaign
            );
            _ = load.MeasureRequests("warm-up", "/healthz", s_measurementDuration);
            for (var round = 1; round <= rounds; round++)
            {
                Console.WriteLine(
                    load.MeasureRequests($"baseline: GET /healthz ({round})", "/healthz", s_measurementDuration)
                );
                Console.WriteLine(
                    load.MeasureSyncs(
                        $"baseline: a synchronisation without scans ({round})",
                        0,
                        s_measurementDuration,
                        int.MaxValue,
                        _ => PickRandom(warm)
                    )
                );
                Console.WriteLine(
                    load.MeasureSyncs(
                        $"batches of 1, warm certificates ({round})",
                        1,
                        s_measurementDuration,
                        int.MaxValue,
                        _ => PickRandom(warm)
                    )
                );
                Console.WriteLine(
                    spreadLoad.MeasureSyncs(
                        $"batches of 1, {CampaignCount} campaigns ({round})",
                        1,
                        s_measurementDuration,
                        int.MaxValue,
                        PickCertificateOfReadersCampaign
                    )
                );
                Console.WriteLine(
                    load.MeasureSyncs(
                        $"batches of 100, warm certificates ({round})",
                        100,
                        s_measurementDuration,
                        int.MaxValue,
                        _ => PickRandom(warm)
                    )
                );
                Console.WriteLine(
                    spreadLoad.MeasureSyncs(
                        $"batches of 100, {CampaignCount} campaigns ({round})",
                        100,
                        s_measurementDuration,
                        int.MaxValue,
                        PickCertificateOfReadersCampaign
                    )
                );
            }

            foreach (
                var same in load
                    .Rates.Concat(spreadLoad.Rates)
                    .Where(line => line.What.EndsWith(')'))
                    .GroupBy(line => line.What.Split(" (")[0], line => line.Rate)
            )
            {
                Console.WriteLine(
                    $"{"median, " + same.Key, -50} {same.Order().ElementAt((rounds - 1) / 2), 9:0}   "
                        + $"({same.Min():0} to {same.Max():0})"
                );
            }
        }

        await MeasurePassagesAsync(door, rounds);
        await MeasureColdCertificatesAsync(door, warm);
        MeasureNumericCursor(door, warm);

        Guid PickCertificateOfReadersCampaign(int reader) =>
            spreadWarm[
                (Random.Shared.Next(spreadWarm.Length / CampaignCount) * CampaignCount) + (reader % CampaignCount)
            ];
    }

    /// <summary>Measures scans that are all accepted. In the other lines, nearly all scans are duplicates.</summary>
    private static async Task MeasurePassagesAsync(TallyBenchFixture door, int rounds)
    {
        await using var twoWay = await door.CreateTwoWayCampaignAsync();
        using var load = new TallyLoad(twoWay);
        foreach (var batch in (int[])[1, GroupSize])
        {
            var certificates = await twoWay.CreateCertificatesAsync(ReaderCount * GroupSize);
            AttendeeGroup[] groups = [.. certificates.Chunk(GroupSize).Select(group => new AttendeeGroup(group))];
            _ = load.MeasurePassages("warm-up", batch, s_measurementDuration, groups);
            for (var round = 1; round <= rounds; round++)
            {
                var label = $"batches of {batch}, entries and exits ({round})";
                Console.WriteLine(load.MeasurePassages(label, batch, s_measurementDuration, groups));
            }
        }
    }

    /// <summary>
    /// Measures repeated scans from the oldest clients. Each one opens a conflict, so this runs last: indexing the
    /// conflicts would slow down later measurements.
    /// </summary>
    private static void MeasureNumericCursor(TallyBenchFixture door, Guid[] warm)
    {
        using var load = new TallyLoad(door);
        Console.WriteLine(
            load.MeasureSyncs(
                "batches of 1, numeric cursor",
                1,
                s_measurementDuration,
                int.MaxValue,
                _ => PickRandom(warm),
                usesNumericCursor: true
            )
        );
    }

    /// <summary>
    /// Measures scans of certificates whose grains are not active yet. Restarts the API process to deactivate all
    /// grains, then warms it up with other certificates.
    /// </summary>
    private static async Task MeasureColdCertificatesAsync(TallyBenchFixture door, Guid[] warm)
    {
        var untouched = await door.CreateCertificatesAsync(ColdCertificateCount);
        await door.RestartAsync();
        using var load = new TallyLoad(door);
        WarmUp(load, warm);
        var next = -1;
        _ = load.MeasureSyncs("warm-up", 100, s_warmUpDuration, ColdWarmUpScans, _ => Next());
        Console.WriteLine(
            load.MeasureSyncs(
                "batches of 100, untouched certificates",
                100,
                s_measurementDuration,
                untouched.Length - ColdWarmUpScans,
                _ => Next()
            )
        );

        Guid Next() => untouched[Interlocked.Increment(ref next)];
    }

    private static void WarmUp(TallyLoad load, Guid[] warm)
    {
        _ = load.MeasureSyncs("warm-up", 1, s_warmUpDuration, int.MaxValue, _ => PickRandom(warm));
        _ = load.MeasureSyncs("warm-up", 100, s_warmUpDuration, int.MaxValue, _ => PickRandom(warm));
    }

    private static Guid PickRandom(Guid[] certificates) => certificates[Random.Shared.Next(certificates.Length)];
}
