using Microsoft.Extensions.Logging;

namespace Actors.SystemTests.Storage;

/// <summary>A logger that signals when its first entry is written.</summary>
internal sealed class FirstEntryLogger : ILogger
{
    private readonly TaskCompletionSource _written = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task FirstEntryWritten => _written.Task;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    ) => _written.TrySetResult();
}
