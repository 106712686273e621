using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;

namespace Actors.Api.Printing;

/// <summary>
/// Has convert.sh turn files into PDF: in a box that bubblewrap makes for each, or at the address of Print:Converter. One person's files
/// are converted one after the other. What comes back is as little trusted as an upload.
/// </summary>
internal sealed partial class DocumentConverter(
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<DocumentConverter> log
) : IDisposable
{
    private const int AtOnce = 2;
    private const int MaxWaiting = 20;
    private const int MaxListBytes = 1_000;

    /// <summary>With the wait for a turn; the script itself allows a file 45 s.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan s_listAge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_firstListPatience = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim _places = new(AtOnce);
    private readonly PartitionedRateLimiter<string> _turns = PartitionedRateLimiter.Create<string, string>(person =>
        RateLimitPartition.GetConcurrencyLimiter(person, static _ => new ConcurrencyLimiterOptions
        {
            PermitLimit = 1,
            QueueLimit = MaxWaiting,
        })
    );

    private readonly Lock _lock = new();
    private Task? _listing;
    private long _listedAt;
    private volatile string[]? _formats;

    /// <summary>What can be printed here, and what is missing for more. Waits two seconds at most, and only until the converter has answered once.</summary>
    public async Task<PrintableFormats> DescribeAsync()
    {
        await ListAsync().WaitAsync(s_firstListPatience, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var formats = _formats ?? [];
        (string Format, string Program)[] needs =
        [
            ("jpeg", "libvips or img2pdf"),
            ("docx", "LibreOffice Writer"),
            ("xlsx", "LibreOffice Calc"),
            ("pptx", "LibreOffice Impress"),
            ("pwg", "cups-filters"),
            ("gray", "Ghostscript"),
        ];
        return new(
            [
                DocumentFormats.Pdf,
                .. DocumentFormats.Photos.Concat(DocumentFormats.Office).Intersect(formats, StringComparer.Ordinal),
            ],
            formats.Contains("pwg"),
            formats.Contains(DocumentFormats.Gray),
            _formats is null
                ?
                [
                    options.Value.Converter is null
                        ? "bubblewrap, or the right to use it"
                        : "an answer of Print:Converter",
                ]
                : [.. needs.Where(need => !formats.Contains(need.Format)).Select(need => need.Program)]
        );
    }

    /// <exception cref="IOException">The converter of the settings has never answered.</exception>
    public async Task<bool> TakesAsync(string format, CancellationToken cancellationToken)
    {
        await ListAsync().WaitAsync(cancellationToken);
        return _formats?.Contains(format)
            ?? (options.Value.Converter is null ? false : throw new IOException("Print:Converter does not answer."));
    }

    /// <summary>Replaces a file by its PDF, unless that is larger than a file may be.</summary>
    /// <returns>The PDF's length; 0 when the file could not be converted within the limits.</returns>
    /// <exception cref="TimeoutException">Too many files wait.</exception>
    /// <exception cref="IOException">The converter is away.</exception>
    public async Task<long> ConvertAsync(
        SpoolFile spool,
        string format,
        PrintTicket ticket,
        string person,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(s_patience, time);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            using var turn = await _turns.AcquireAsync(person, permitCount: 1, both.Token);
            await (
                turn.IsAcquired
                    ? _places.WaitAsync(both.Token)
                    : throw new TimeoutException("Too many files of one person wait to be converted.")
            );
            try
            {
                await using var file = spool.Open();
                // Cancelling kills the box or closes the connection, and either ends the conversion.
                return await AskAsync(
                    $"{format} {file.Length} {(ticket.Fill ? "fill" : "fit")} {(ticket.Gray ? "gray" : "color")}",
                    file,
                    options.Value.MaxSize,
                    both.Token
                );
            }
            finally
            {
                _places.Release();
            }
        }
        catch (OperationCanceledException late) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException("The converter is busy.", late);
        }
    }

    public void Dispose()
    {
        _places.Dispose();
        _turns.Dispose();
    }

    /// <summary>Sends a request with a file, and replaces the file by the answer.</summary>
    private static async Task<long> ExchangeAsync(
        Stream to,
        Stream from,
        string request,
        Stream file,
        long maxBytes,
        CancellationToken cancellationToken
    )
    {
        await to.WriteAsync(Encoding.ASCII.GetBytes(request + '\n'), cancellationToken);
        await file.CopyToAsync(to, cancellationToken);
        await to.FlushAsync(cancellationToken);
        var (length, buffer) = (0L, new byte[64 << 10]);
        for (var digits = 0; ; digits++)
        {
            await from.ReadExactlyAsync(buffer.AsMemory(0, 1), cancellationToken);
            if (buffer[0] == '\n')
            {
                break;
            }

            length =
                digits < 12 && char.IsAsciiDigit((char)buffer[0])
                    ? (length * 10) + buffer[0] - '0'
                    : throw new IOException("This is no answer of the converter.");
        }

        file.SetLength(0);
        while (length <= maxBytes && (int)Math.Min(length - file.Position, buffer.Length) is > 0 and var count)
        {
            await from.ReadExactlyAsync(buffer.AsMemory(0, count), cancellationToken);
            await file.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }

        return length;
    }

    /// <summary>Asks again when the list is old; only those wait who have none yet.</summary>
    private Task ListAsync()
    {
        lock (_lock)
        {
            var isAwaited = _formats is null && options.Value.Converter is not null;
            if (_listing is null || (_listing.IsCompleted && (isAwaited || time.GetElapsedTime(_listedAt) > s_listAge)))
            {
                (_listing, _listedAt) = (Task.Run(ReadListAsync), time.GetTimestamp());
            }

            return _formats is null ? _listing : Task.CompletedTask;
        }
    }

    private async Task ReadListAsync()
    {
        try
        {
            using var timeout = new CancellationTokenSource(s_patience, time);
            using var list = new MemoryStream();
            await AskAsync("list", list, MaxListBytes, timeout.Token);
            _formats = Encoding
                .ASCII.GetString(list.ToArray())
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
        }
        catch (Exception failure) when (failure is IOException or OperationCanceledException)
        {
            // without the setting nobody has asked for conversions: /readyz says what is missing
            LogAway(options.Value.Converter is null ? LogLevel.Debug : LogLevel.Warning, failure);
        }
    }

    private async Task<long> AskAsync(string request, Stream file, long maxBytes, CancellationToken cancellationToken)
    {
        try
        {
            if (options.Value.Converter is { } address)
            {
                var isLocal = address.StartsWith('/');
                using var socket = isLocal
                    ? new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified)
                    : new Socket(SocketType.Stream, ProtocolType.Tcp);
                var remote = isLocal ? null : new Uri($"tcp://{address}");
                await socket.ConnectAsync(
                    remote is null
                        ? new UnixDomainSocketEndPoint(address)
                        : new DnsEndPoint(remote.IdnHost, remote.Port),
                    cancellationToken
                );
                await using var stream = new NetworkStream(socket);
                return await ExchangeAsync(stream, stream, request, file, maxBytes, cancellationToken);
            }

            var start = new ProcessStartInfo("bash", [Path.Combine(AppContext.BaseDirectory, "convert.sh"), "--box"])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            // the box sees the environment of its first process, which is bubblewrap's
            start.Environment.Clear();
            start.Environment["PATH"] = "/usr/bin:/bin";
            using var box = Process.Start(start)!;
            try
            {
                return await ExchangeAsync(
                    box.StandardInput.BaseStream,
                    box.StandardOutput.BaseStream,
                    request,
                    file,
                    maxBytes,
                    cancellationToken
                );
            }
            finally
            {
                box.Kill(entireProcessTree: true);
            }
        }
        catch (Exception failure) when (failure is SocketException or Win32Exception)
        {
            throw new IOException("The converter cannot be reached.", failure);
        }
    }

    [LoggerMessage(Message = "The converter of photos and office files does not answer.")]
    private partial void LogAway(LogLevel level, Exception failure);
}

/// <summary>What can be printed here.</summary>
/// <param name="Formats">What the upload page takes, such as pdf, jpeg and docx.</param>
/// <param name="Raster">Whether personal printers take PWG raster.</param>
/// <param name="Gray">Whether they print colours as gray when asked.</param>
/// <param name="Missing">The programs that would add more.</param>
public sealed record PrintableFormats(
    ImmutableArray<string> Formats,
    bool Raster,
    bool Gray,
    ImmutableArray<string> Missing
);
