using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;

namespace Actors.Api.Printing;

/// <summary>
/// Converts files to PDF with convert.sh, either in a new bubblewrap sandbox for each file or in the service at
/// Print:Converter. Each sender's files are converted one at a time. The output is as untrusted as an upload.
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
    private const int MaxLengthDigits = 12;
    private const int BufferBytes = 64 << 10;

    /// <summary>Includes the time spent in the queue. The script itself limits a conversion to 45 seconds.</summary>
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

    /// <summary>Returns the formats that can be printed, and the programs that would add more.</summary>
    /// <remarks>Waits up to two seconds for the converter until it has responded once, then uses the cache.</remarks>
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
        ImmutableArray<string> missing;
        if (_formats is not null)
        {
            missing = [.. needs.Where(need => !formats.Contains(need.Format)).Select(need => need.Program)];
        }
        else if (options.Value.Converter is null)
        {
            missing = ["bubblewrap, or permission to run it"];
        }
        else
        {
            missing = ["a response from Print:Converter"];
        }

        var convertible = DocumentFormats
            .Photos.Concat(DocumentFormats.Office)
            .Intersect(formats, StringComparer.Ordinal);
        return new(
            [DocumentFormats.Pdf, .. convertible],
            formats.Contains("pwg"),
            formats.Contains(DocumentFormats.Gray),
            missing
        );
    }

    /// <summary>Returns whether the converter supports a format.</summary>
    /// <exception cref="IOException">Print:Converter is set, but that service has never responded.</exception>
    public async Task<bool> TakesAsync(string format, CancellationToken cancellationToken)
    {
        await ListAsync().WaitAsync(cancellationToken);
        if (_formats is { } formats)
        {
            return formats.Contains(format);
        }

        if (options.Value.Converter is not null)
        {
            throw new IOException("The service at Print:Converter is not responding.");
        }

        return false;
    }

    /// <summary>Replaces a spool file with its PDF, or empties it if the PDF exceeds the maximum file size.</summary>
    /// <returns>The length of the PDF in bytes, or 0 if the file could not be converted within the limits.</returns>
    /// <exception cref="TimeoutException">The sender's queue is full, or the timeout has elapsed.</exception>
    /// <exception cref="IOException">The converter is unavailable.</exception>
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
            if (!turn.IsAcquired)
            {
                throw new TimeoutException("Too many files from one sender are waiting for conversion.");
            }

            await _places.WaitAsync(both.Token);
            try
            {
                await using var file = spool.Open();
                var layout = ticket.Fill ? "fill" : "fit";
                var colors = ticket.Gray ? "gray" : "color";
                var request = $"{format} {file.Length} {layout} {colors}";
                // Cancellation kills the sandbox or closes the connection. Either one stops the conversion.
                return await AskAsync(request, file, options.Value.MaxSize, both.Token);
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

    /// <summary>Sends the request line and the file, then overwrites the file with the response body.</summary>
    /// <returns>
    /// The length of the response body. The body is not read if it exceeds <paramref name="maxBytes"/>.
    /// </returns>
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
        var length = 0L;
        var buffer = new byte[BufferBytes];
        for (var digits = 0; ; digits++)
        {
            await from.ReadExactlyAsync(buffer.AsMemory(0, 1), cancellationToken);
            if (buffer[0] == '\n')
            {
                break;
            }

            if (digits >= MaxLengthDigits || !char.IsAsciiDigit((char)buffer[0]))
            {
                throw new IOException("The converter's response does not start with a valid length.");
            }

            length = (length * 10) + buffer[0] - '0';
        }

        file.SetLength(0);
        if (length > maxBytes)
        {
            return length;
        }

        while (file.Position < length)
        {
            var count = (int)Math.Min(length - file.Position, buffer.Length);
            await from.ReadExactlyAsync(buffer.AsMemory(0, count), cancellationToken);
            await file.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }

        return length;
    }

    /// <summary>Refreshes the cached formats if they are stale. Callers wait only while the cache is empty.</summary>
    private Task ListAsync()
    {
        lock (_lock)
        {
            var shouldRetry = _formats is null && options.Value.Converter is not null;
            var isStale = shouldRetry || time.GetElapsedTime(_listedAt) > s_listAge;
            if (_listing is null || (_listing.IsCompleted && isStale))
            {
                _listing = Task.Run(ReadListAsync);
                _listedAt = time.GetTimestamp();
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
            // Conversion is optional unless Print:Converter is set. /readyz reports what is missing.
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
            // The sandbox can read the environment of its first process, bubblewrap, so pass no secrets to it.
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

    [LoggerMessage(Message = "The converter for photos and office documents is not responding.")]
    private partial void LogAway(LogLevel level, Exception failure);
}

/// <summary>The document formats that this installation can print.</summary>
/// <param name="Formats">The formats that the upload page accepts, such as pdf, jpeg and docx.</param>
/// <param name="Raster">Whether personal printers accept PWG raster.</param>
/// <param name="Gray">Whether personal printers can convert documents to grayscale.</param>
/// <param name="Missing">The programs to install to support more formats.</param>
public sealed record PrintableFormats(
    ImmutableArray<string> Formats,
    bool Raster,
    bool Gray,
    ImmutableArray<string> Missing
);
