using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>Makes every call to the grains of chosen certificates fail.</summary>
internal sealed class BrokenTickets : IIncomingGrainCallFilter
{
    private readonly ConcurrentDictionary<string, Func<Exception>> _faults = new(StringComparer.Ordinal);

    public void AddTo(IServiceCollection services) =>
        services.AddSingleton(this).AddSingleton<IIncomingGrainCallFilter>(this);

    public void TimeOut(Guid id) =>
        _faults[$"certificate:{id:N}"] = () => new TimeoutException("The silo did not respond.");

    public void Corrupt(Guid id) =>
        _faults[$"certificate:{id:N}"] = () => new InvalidOperationException("The ticket is broken.");

    public void Repair(Guid id) => _faults.TryRemove($"certificate:{id:N}", out _);

    public Task Invoke(IIncomingGrainCallContext context) =>
        _faults.TryGetValue(context.TargetId.Key.ToString(), out var fault)
            ? Task.FromException(fault())
            : context.Invoke();
}
