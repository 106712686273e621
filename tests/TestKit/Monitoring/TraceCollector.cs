using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>
/// A fake OpenTelemetry collector that receives traces over OTLP/HTTP. Its protobuf field numbers come from
/// opentelemetry/proto/trace/v1/trace.proto.
/// </summary>
public sealed class TraceCollector : IAsyncDisposable
{
    private readonly WebApplication _app = WebApplication
        .CreateSlimBuilder(["--urls=http://127.0.0.1:0", "--Logging:LogLevel:Default=None"])
        .Build();
    private readonly ConcurrentQueue<ExportedSpan> _spans = new();

    /// <summary>The command-line settings that make a process export its traces to this collector.</summary>
    public string[] ExporterArguments => [$"--Otlp:Endpoint={_app.Urls.Single()}", "--Otlp:Protocol=httpprotobuf"];

    public IReadOnlyCollection<ExportedSpan> Spans => _spans;

    public static async Task<TraceCollector> StartAsync()
    {
        var collector = new TraceCollector();
        collector._app.MapPost("/v1/traces", async (HttpRequest request, CancellationToken cancellationToken) =>
            collector.RecordSpans(await ByteString.FromStreamAsync(request.Body, cancellationToken))
        );
        await collector._app.StartAsync();
        return collector;
    }

    /// <summary>
    /// Waits for at least <paramref name="count"/> span paths, and returns them. A path is a chain of parent and child
    /// spans. The first span's name must contain <paramref name="root"/>, and the last span's raw text must contain
    /// <paramref name="leaf"/>.
    /// </summary>
    public async Task<ExportedSpan[][]> WaitForSpanPathsAsync(
        string root,
        string leaf,
        int count,
        CancellationToken cancellationToken
    )
    {
        for (var round = 0; round < 600; round++)
        {
            var byId = _spans.ToDictionary(span => span.Id, StringComparer.Ordinal);
            ExportedSpan[] PathTo(ExportedSpan span) =>
                byId.TryGetValue(span.ParentId, out var parent) ? [.. PathTo(parent), span] : [span];
            var paths = byId
                .Values.Where(span => span.RawText.Contains(leaf, StringComparison.Ordinal))
                .Select(PathTo)
                .Where(path => path[0].Name.Contains(root, StringComparison.Ordinal))
                .ToArray();
            if (paths.Length >= count)
            {
                return paths;
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, cancellationToken);
        }

        var spanCounts = string.Join('\n', _spans.CountBy(span => span.Name, StringComparer.Ordinal));
        throw new TimeoutException($"Fewer than {count} span paths lead from '{root}' to '{leaf}':\n{spanCounts}");
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static IEnumerable<ByteString> ReadFields(ByteString message, int number)
    {
        using var input = message.CreateCodedInput();
        while (input.ReadTag() is > 0 and var tag)
        {
            if (WireFormat.GetTagFieldNumber(tag) == number)
            {
                yield return input.ReadBytes();
            }
            else
            {
                input.SkipLastField();
            }
        }
    }

    private static ByteString ReadField(ByteString message, int number) =>
        ReadFields(message, number).FirstOrDefault(ByteString.Empty);

    private void RecordSpans(ByteString request)
    {
        foreach (var process in ReadFields(request, 1))
        {
            var resource = ReadFields(ReadField(process, 1), 1)
                .ToDictionary(
                    pair => ReadField(pair, 1).ToStringUtf8(),
                    pair => ReadField(ReadField(pair, 2), 1).ToStringUtf8(),
                    StringComparer.Ordinal
                );
            foreach (var span in ReadFields(process, 2).SelectMany(scope => ReadFields(scope, 2)))
            {
                string Hex(int number) => Convert.ToHexStringLower(ReadField(span, number).Span);
                _spans.Enqueue(
                    new(
                        Hex(1),
                        Hex(2),
                        Hex(4),
                        ReadField(span, 5).ToStringUtf8(),
                        resource["role"],
                        resource["service.instance.id"],
                        span.ToString(Encoding.Latin1)
                    )
                );
            }
        }
    }
}

/// <summary>A span as a process exported it.</summary>
/// <param name="ParentId">The ID of the parent span. Empty for a root span.</param>
/// <param name="RawText">The span's raw bytes as Latin-1 text, including tags, events, links and status.</param>
public sealed record ExportedSpan(
    string TraceId,
    string Id,
    string ParentId,
    string Name,
    string Role,
    string ServiceInstanceId,
    string RawText
);
