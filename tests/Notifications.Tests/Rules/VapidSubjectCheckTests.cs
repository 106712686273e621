using Microsoft.Extensions.Logging;

namespace Actors.Notifications.Tests.Rules;

public sealed class VapidSubjectCheckTests
{
    [Theory]
    [InlineData("mailto:it@example.org", 0)]
    [InlineData(null, 0)]
    [InlineData("mailto:it@localhost", 1)]
    public async Task Start_WarnsOnlyAboutAnUnreachableSubject(string? subject, int warnings)
    {
        var logger = new RecordingLogger();

        await new VapidSubjectCheck(Options.Create(new PushOptions { Subject = subject }), logger).StartAsync(
            TestContext.Current.CancellationToken
        );

        Assert.Equal(warnings, logger.Warnings.Count);
        Assert.All(logger.Warnings, warning =>
            Assert.StartsWith($"Push:Subject is {subject}", warning, StringComparison.Ordinal)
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
