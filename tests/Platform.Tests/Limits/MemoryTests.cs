using System.Collections.Concurrent;
using System.Reflection;
using Orleans.Statistics;

namespace Actors.Platform.Tests.Limits;

/// <summary>Tests that a silo's memory does not grow with the number of tickets.</summary>
public sealed class MemoryTests
{
    private const int MaxActivations = 10;
    private const int GrainCount = 60;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scan_OfMoreTicketsThanTheLimit_DeactivatesTheOldestAndForgetsNoScan()
    {
        var tracker = new ActivationTracker();
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services =>
                services
                    .AddSingleton(MemoryBudget.ForCurrentProcess() with { MaxActivations = MaxActivations })
                    .AddSingleton<IIncomingGrainCallFilter>(tracker)
        );
        var reader = await world.CreateReaderAsync();
        var certificates = new List<Guid>();
        for (var i = 0; i < 2 * MaxActivations; i++)
        {
            certificates.Add(await world.CreateCertificateAsync());
        }

        foreach (var expected in (ScanAnswer[])[ScanAnswer.Admitted, ScanAnswer.Duplicate])
        {
            foreach (var certificate in certificates)
            {
                Assert.Equal(expected, (await world.ScanAsync(reader, world.CreateScan(certificate))).GetAnswer());
            }

            world.AdvanceSeconds(60);
        }

        var siloCount = world.Cluster.SiloServices.Count();
        await Poll.UntilAsync(
            () => Task.FromResult(tracker.CountActive<CertificateGrain>() <= siloCount * MaxActivations),
            Cancellation
        );
    }

    [Fact]
    public async Task Import_OfANewTicket_KeepsNoActivationAndTheTicketIsAdmitted()
    {
        var tracker = new ActivationTracker();
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(tracker)
        );
        var reader = await world.CreateReaderAsync();
        var ticket = Guid.NewGuid();

        await world.Cluster.Grains.GetCertificateIssuerGrain(TallyWorld.CampaignSlug).IssueAsync([new(ticket, new())]);

        Assert.Equal(0, tracker.CountActive<CertificateGrain>());
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(reader, world.CreateScan(ticket))).GetEffect());
    }

    [Fact]
    public async Task Silo_WhenItsHeapIsNearlyFull_ShedsIdleGrains()
    {
        var tracker = new ActivationTracker();
        var heap = new FakeHeap();
        await using var world = await TallyWorld.StartAsync(options =>
        {
            options.KeepEnvironmentStatistics = true;
            options.ConfigureServices = services =>
                services
                    .AddSingleton<IEnvironmentStatisticsProvider>(heap)
                    .AddSingleton<IIncomingGrainCallFilter>(tracker);
        });
        for (var i = 0; i < GrainCount; i++)
        {
            await world.CreateReaderAsync();
        }

        Assert.Equal(GrainCount, tracker.CountActive<ReaderGrain>());

        // Orleans sheds only after a full collection.
        heap.UsedPercent = 95;
        GC.Collect();

        await Poll.UntilAsync(() => Task.FromResult(tracker.CountActive<ReaderGrain>() < GrainCount), Cancellation);
    }

    /// <summary>Records each activation that receives a call.</summary>
    private sealed class ActivationTracker : IIncomingGrainCallFilter
    {
        private readonly ConcurrentDictionary<IGrainContext, Type> _activations = new(
            ReferenceEqualityComparer.Instance
        );

        public int CountActive<TGrain>() =>
            _activations.Count(pair => pair.Value == typeof(TGrain) && !pair.Key.Deactivated.IsCompleted);

        public Task Invoke(IIncomingGrainCallContext context)
        {
            if (context.Grain is IGrainBase grain)
            {
                _activations[grain.GrainContext] = grain.GetType();
            }

            return context.Invoke();
        }
    }

    private sealed class FakeHeap : IEnvironmentStatisticsProvider
    {
        private const long Percent = 10 << 20;

        public int UsedPercent { get; set; } = 10;

        /// <remarks>Orleans does not make the constructor public.</remarks>
        public EnvironmentStatistics GetEnvironmentStatistics()
        {
            var used = UsedPercent * Percent;
            var free = 100 * Percent - used;
            return (EnvironmentStatistics)
                Activator.CreateInstance(
                    typeof(EnvironmentStatistics),
                    BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic,
                    binder: null,
                    [0f, 0f, used, used, free, free, 100 * Percent],
                    CultureInfo.InvariantCulture
                )!;
        }
    }
}
