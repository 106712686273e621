using System.Collections.Concurrent;

namespace Actors.Printing.Tests.Api;

/// <summary>An API with short terminal queues, in which a test can disturb the calls that queue a job.</summary>
public sealed class BadgePrintingApi : TallyApi
{
    /// <summary>How many badges a terminal's queue holds, which is half of its size.</summary>
    public const int QueueLength = 4;

    private readonly QueueFilter _filter = new();

    public BadgePrintingApi()
    {
        ConfigureServices = services =>
        {
            services.GetSettings<PrintingOptions>().MaxWaiting = 2 * QueueLength;
            services.AddSingleton<IIncomingGrainCallFilter>(_filter);
        };
    }

    internal IGrainFactory Grains => Services.GetRequiredService<IGrainFactory>();

    /// <summary>Runs an action in place of the next call that queues a job at a terminal.</summary>
    /// <param name="action">Receives a function that runs the real call.</param>
    internal void InterceptNextJob(string terminal, Func<Func<Task>, Task> action) =>
        _filter.Actions[Grains.GetTerminalGrain(terminal).GetGrainId()] = action;

    private sealed class QueueFilter : IIncomingGrainCallFilter
    {
        public ConcurrentDictionary<GrainId, Func<Func<Task>, Task>> Actions { get; } = new();

        public Task Invoke(IIncomingGrainCallContext context)
        {
            var isQueuing = context.MethodName == nameof(ITerminalGrain.QueueJobAsync);
            return isQueuing && Actions.TryRemove(context.TargetId, out var action)
                ? action(context.Invoke)
                : context.Invoke();
        }
    }
}
