using Microsoft.Extensions.Hosting;
using Orleans.Reminders;
using Orleans.TestingHost;

namespace Actors.ApiKit;

/// <summary>
/// The fake clock of an in-process host. It drives jobs, outboxes, grain timers and reminders, and
/// <see cref="SettleAsync"/> waits until none of them has anything left to do. It outlives a restart of the host.
/// </summary>
/// <remarks>
/// Time-outs and Orleans' membership keep real time, so that a jump of the clock fails no call. A short
/// <c>Task.Delay</c> moves the clock to its end, because the request that waits for it would otherwise never return.
/// </remarks>
public sealed class HostClock : TimeProvider
{
    private const int MaxRounds = 50;

    /// <summary>No outbox takes longer to react to a signal.</summary>
    private static readonly TimeSpan s_round = TimeSpan.FromSeconds(5);

    /// <summary>The product's shortest time-outs would expire on a busy machine.</summary>
    private static readonly TimeSpan s_minTimeout = TimeSpan.FromSeconds(20);

    /// <summary>
    /// How long a delay really waits. Without that, a loop that polls beside slow work, such as the check of an upload,
    /// would move the clock by minutes.
    /// </summary>
    private static readonly TimeSpan s_maxRealDelay = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMilliseconds(1);

    private readonly Lock _lock = new();
    private readonly TestClock _time = new();
    private readonly PendingWork _delays = new();
    private volatile PendingWork _work = new();
    private volatile HostActivity? _host;

    /// <param name="start">The first time, which is 2026-01-06 or later. The default is the real time.</param>
    public HostClock(DateTimeOffset? start = null) => JumpTo(start ?? System.GetUtcNow());

    public override long TimestampFrequency => _time.TimestampFrequency;

    private HostActivity Host => _host ?? throw new InvalidOperationException("The host is not running.");

    public override DateTimeOffset GetUtcNow() => _time.GetUtcNow();

    public override long GetTimestamp() => _time.GetTimestamp();

    /// <summary>Makes this the clock of a host that is being built.</summary>
    public void AddTo(IServiceCollection services)
    {
        _work = new();
        var calls = new GrainCallTracker(_work);
        services.AddSingleton<TimeProvider>(this);
        services.UseTimeProviderForBackgroundAreas(System);
        services.AddKeyedSingleton<TimeProvider>(
            ReminderTimeProviderNames.Reminders,
            new DueReminders.ServiceClock(this)
        );
        services.Insert(0, ServiceDescriptor.Singleton<IOutgoingGrainCallFilter>(calls));
        services.Insert(0, ServiceDescriptor.Singleton<IIncomingGrainCallFilter>(calls));
        services.AddHostedService(provider => new Attachment(this, provider));
    }

    /// <summary>
    /// Runs due reminders, jobs, outboxes and durable work until nothing is due. Outboxes pause between their runs, so
    /// the clock moves in rounds of five seconds, until a round brings no new work.
    /// </summary>
    /// <exception cref="TimeoutException">The work does not end.</exception>
    public async Task SettleAsync()
    {
        await RunDueWorkAsync();
        for (var round = 0; round < MaxRounds; round++)
        {
            var signals = Host.SignalCount;
            JumpTo(GetUtcNow() + s_round);
            await RunDueWorkAsync();
            if (Host.SignalCount == signals)
            {
                return;
            }
        }

        throw new TimeoutException($"The host still signals new work after {MaxRounds} rounds.");
    }

    /// <summary>Moves the clock in one jump, in which each timer fires at most once, and then settles.</summary>
    public Task AdvanceAsync(TimeSpan time) => AdvanceToAsync(GetUtcNow() + time);

    /// <inheritdoc cref="AdvanceAsync"/>
    public async Task AdvanceToAsync(DateTimeOffset time)
    {
        await WaitUntilIdleAsync();
        JumpTo(time);
        await SettleAsync();
    }

    /// <summary>Finishes the work that is due now, without letting a round pass.</summary>
    public async Task RunDueWorkAsync()
    {
        do
        {
            await WaitUntilIdleAsync();
        } while (await Host.Reminders.TryDeliverNextAsync());
    }

    /// <summary>Moves the clock without waiting, also while the host is stopped. It never moves back.</summary>
    public void JumpTo(DateTimeOffset time)
    {
        // Orleans spins while a reminder is due in less than a millisecond.
        var rounded = DateTimeOffset.FromUnixTimeMilliseconds(time.ToUnixTimeMilliseconds());
        lock (_lock)
        {
            if (rounded > _time.GetUtcNow())
            {
                _time.SetUtcNow(rounded);
            }
        }
    }

    /// <remarks>A timer's state tells what created it. <c>HostClockTests</c> checks that for each kind.</remarks>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var isTimeout = state is CancellationTokenSource || (state is Task && state.GetType().IsGenericType);
        if (isTimeout)
        {
            var isShort = dueTime > TimeSpan.Zero && dueTime < s_minTimeout;
            return System.CreateTimer(callback, state, isShort ? s_minTimeout : dueTime, period);
        }

        var timer = new Timer(this, callback, state);
        timer.Change(dueTime, period);
        if (state is Task delay && dueTime <= s_round)
        {
            SkipAsync(delay, dueTime).Ignore();
        }

        return timer;
    }

    private Task WaitUntilIdleAsync()
    {
        var host = Host;
        return Poll.UntilAsync(
            () => Task.FromResult(_delays.IsEmpty && host.IsIdle() && _delays.IsEmpty),
            () => $"the host is idle. It is busy with {host} {_delays}",
            s_checkInterval,
            TestContext.Current.CancellationToken
        );
    }

    private async Task SkipAsync(Task delay, TimeSpan length)
    {
        using var pending = _delays.Begin("a delay");
        var end = GetUtcNow() + length;
        var realDelay = Task.Delay(length < s_maxRealDelay ? length : s_maxRealDelay, System);
        await Task.WhenAny(delay, realDelay).ConfigureAwait(false);
        if (!delay.IsCompleted)
        {
            JumpTo(end);
        }
    }

    private sealed class Attachment(HostClock clock, IServiceProvider services) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            clock._host = new(services, clock._work);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken)
        {
            clock._host = null;
            return Task.CompletedTask;
        }
    }

    /// <summary>A timer that counts as pending work from the moment that it is due.</summary>
    private sealed class Timer : ITimer
    {
        private readonly Lock _lock;
        private readonly PendingWork _work;
        private readonly ITimer _inner;
        private IDisposable? _grainTick;

        public Timer(HostClock clock, TimerCallback callback, object? state)
        {
            _lock = clock._lock;
            _work = clock._work;
            _inner = clock._time.CreateTimer(
                _ => Fire(callback, state),
                state: null,
                Timeout.InfiniteTimeSpan,
                Timeout.InfiniteTimeSpan
            );
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (_lock)
            {
                using var finished = _grainTick;
                _grainTick = null;
                return _inner.Change(dueTime, period);
            }
        }

        public void Dispose()
        {
            lock (_lock)
            {
                _inner.Dispose();
                _grainTick?.Dispose();
            }
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Fire(TimerCallback callback, object? state)
        {
            // A grain timer's callback only queues the tick. Orleans sets or disposes the timer when the tick has run.
            if (state is IGrainTimer)
            {
                _grainTick ??= _work.Begin(state);
            }

            var firing = _work.Begin("a timer");
            ThreadPool.UnsafeQueueUserWorkItem(
                _ =>
                {
                    using (firing)
                    {
                        callback(state);
                    }
                },
                state: null
            );
        }
    }
}
