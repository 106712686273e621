using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace Actors.Platform.Tests.Telemetry;

public sealed class LogMaskingTests(SharedApiFactory api)
{
    [Theory]
    [InlineData("line")]
    [InlineData("json")]
    [InlineData("simple")]
    [InlineData("systemd")]
    public void Write_InAnyFormat_MasksUuids(string format)
    {
        var reader = Guid.NewGuid();
        var formatter = api.Services.GetServices<ConsoleFormatter>().Single(candidate => candidate.Name == format);
        KeyValuePair<string, object?>[] values = [new("Grain", $"reader:{reader:N}"), new("Reader", reader)];
        var entry = new LogEntry<KeyValuePair<string, object?>[]>(
            LogLevel.Warning,
            "Actors.Tallying",
            default,
            values,
            new InvalidOperationException($"at {reader}"),
            (_, _) => $"reader:{reader:N} could not be reached"
        );
        using var line = new StringWriter();

        formatter.Write(in entry, scopeProvider: null, line);

        Assert.Contains($"reader:{reader:N}"[..15] + "…", line.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain($"{reader:N}", line.ToString(), StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain($"{reader:D}", line.ToString(), StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("line", "Microsoft.AspNetCore.Http.Result.RedirectResult", LogLevel.Information)]
    [InlineData("json", "Microsoft.AspNetCore.Components.Server.Circuits.CircuitHost", LogLevel.Error)]
    [InlineData("json", "Orleans.Messaging", LogLevel.Debug)]
    [InlineData("simple", "System.Net.Http.HttpClient", LogLevel.Information)]
    [InlineData("systemd", "A.Future.Library", LogLevel.Trace)]
    public void Write_EntryOfALibrary_OmitsItsTexts(string format, string category, LogLevel level)
    {
        KeyValuePair<string, object?>[] values =
        [
            new("Destination", "/ticket?key=hunter2"),
            new("Status", 302),
            new("{OriginalFormat}", "Sent {Status} for {Destination}."),
        ];

        var line = Write(format, new(level, category, default, values, exception: null, (_, _) => "hunter2"));

        Assert.Contains("Sent 302 for", line, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", line, StringComparison.Ordinal);
    }

    [Fact]
    public void Write_DebugEntryOfALibraryWithAnException_KeepsOnlyItsType()
    {
        var exception = new FormatException("Invalid request line: GET /ticket?key=hunter2");

        var line = Write(
            "line",
            new(LogLevel.Debug, "Microsoft.AspNetCore.Server.Kestrel", default, [], exception, (_, _) => "")
        );

        Assert.Contains(nameof(FormatException), line, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", line, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Request", true)]
    [InlineData("Response", false)]
    public void Write_OrleansWarningAboutAMessage_OmitsOnlyTheBodyOfAResponse(string direction, bool hasBody)
    {
        // Use Orleans' internal class, so that the test notices if its text changes.
        var type = Type.GetType("Orleans.Runtime.Message, Orleans.Core", throwOnError: true)!;
        var message = Activator.CreateInstance(type);
        var directionProperty = type.GetProperty("Direction")!;
        directionProperty.SetValue(message, Enum.Parse(directionProperty.PropertyType, direction));
        type.GetProperty("BodyObject")!.SetValue(message, "the body");
        KeyValuePair<string, object?>[] values = [new("Message", message), new("{OriginalFormat}", "Lost {Message}")];

        var line = Write(
            "json",
            new(LogLevel.Warning, "Orleans.Messaging", default, values, exception: null, (_, _) => $"Lost {message}")
        );

        Assert.Contains("Lost ", line, StringComparison.Ordinal);
        Assert.Equal(hasBody, line.Contains("the body", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(LogLevel.Warning, false)]
    [InlineData(LogLevel.Error, true)]
    public void Write_IncludesExceptionMessages_ButTheStackTraceOnlyAtErrorLevel(LogLevel level, bool hasStack)
    {
        var formatter = api.Services.GetServices<ConsoleFormatter>().Single(candidate => candidate.Name == "line");
        var exception = Assert.Throws<InvalidOperationException>(
            (Action)(() => throw new InvalidOperationException("it broke\nin two", new IOException("no disk")))
        );
        var entry = new LogEntry<string>(level, "Actors.Tallying", default, "", exception, (_, _) =>
            "Nothing was written"
        );
        using var line = new StringWriter();

        formatter.Write(in entry, scopeProvider: null, line);

        Assert.Contains("Nothing was written", line.ToString(), StringComparison.Ordinal);
        Assert.Contains("it broke", line.ToString(), StringComparison.Ordinal);
        Assert.Contains("IOException: no disk", line.ToString(), StringComparison.Ordinal);
        Assert.Equal(hasStack, line.ToString().Contains("LogMaskingTests", StringComparison.Ordinal));
        Assert.Single(line.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    private string Write(string format, LogEntry<KeyValuePair<string, object?>[]> entry)
    {
        var formatter = api.Services.GetServices<ConsoleFormatter>().Single(candidate => candidate.Name == format);
        using var line = new StringWriter();
        formatter.Write(in entry, scopeProvider: null, line);
        return line.ToString();
    }
}
