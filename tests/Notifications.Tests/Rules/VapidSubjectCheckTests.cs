using Microsoft.Extensions.Logging;

namespace Actors.Notifications.Tests.Rules;

public sealed class VapidSubjectCheckTests
{
    [Theory]
    [InlineData("mailto:it@example.org")]
    [InlineData(null, "Push:Subject is not set")]
    [InlineData("mailto:it@localhost", "Push:Subject is mailto:it@localhost")]
    public async Task Start_MissingOrUnreachableSubject_LogsAWarning(string? subject, params string[] expected)
    {
        var logger = new RecordingLogger();

        await new VapidSubjectCheck(Options.Create(new PushOptions { Subject = subject }), logger).StartAsync(
            TestContext.Current.CancellationToken
        );

        Assert.Equal(expected.Length, logger.Warnings.Count);
        Assert.All(expected.Zip(logger.Warnings), pair =>
            Assert.StartsWith(pair.First, pair.Second, StringComparison.Ordinal)
        );
    }

    private sealed class RecordingLogger : ILogger<VapidSubjectCheck>
    {
        public List<string> Warnings { get; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => Warnings.Add(formatter(state, exception));
    }
}
