using System.ComponentModel;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace Actors.Api.Printing;

/// <summary>Converts office documents, and pictures other than JPEG and PNG, to PDF with convert.sh.</summary>
/// <remarks>
/// The script runs in a new bubblewrap sandbox for each file, or in the service at <c>Print:Converter</c> if that is
/// set. Each sender's files are converted one at a time. The resulting PDF is untrusted and must be validated like an
/// upload.
/// </remarks>
internal sealed partial class DocumentConverter(
    IOptions<PrintingOptions> options,
    OrganisationProvider organisation,
    TimeProvider time,
    ILogger<DocumentConverter> logger
)
{
    private const int MaxConcurrency = 2;
    private const int MaxQueued = 200;
    private const int MaxFormatListBytes = 1_000;
    private const int MaxLengthDigits = 12;
    private const int BufferBytes = 64 << 10;

    /// <summary>
    /// The timeout for a conversion, including the time spent in the queue. convert.sh itself stops after 45 seconds.
    /// </summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan s_formatsMaxAge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_initialFormatsTimeout = TimeSpan.FromSeconds(2);

    private readonly FairQueue _queue = new(MaxConcurrency, MaxQueued);
    private readonly Lock _lock = new();
    private Task? _refreshTask;
    private long _refreshStartedAt;
    private volatile string[]? _formats;

    /// <summary>Returns the formats that can be printed, and the programs to install to support more formats.</summary>
    /// <remarks>
    /// The result is cached. While the cache is empty, a call waits up to two seconds for the converter.
    /// </remarks>
    public async Task<PrintableFormats> GetPrintableFormatsAsync()
    {
        var gaps = await FindGapsAsync();
        var formats = _formats ?? [];
        var convertible = DocumentFormats
            .PhotoFormats.Concat(DocumentFormats.OfficeFormats)
            .Intersect(formats, StringComparer.Ordinal);
        return new(
            [DocumentFormats.Pdf, .. DocumentFormats.BuiltInPhotoFormats, .. convertible],
            formats.Contains("pwg"),
            formats.Contains(DocumentFormats.GrayscaleCapability),
            [.. gaps.Select(gap => gap.Name)]
        );
    }

    /// <summary>Returns what the converter lacks, as it reports from inside its own sandbox or container.</summary>
    /// <remarks>Cached like <see cref="GetPrintableFormatsAsync"/>.</remarks>
    public async Task<ImmutableArray<ConverterGap>> FindGapsAsync()
    {
        await RefreshFormatsAsync()
            .WaitAsync(s_initialFormatsTimeout, time)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (_formats is { } words)
        {
            return ConverterGaps.Find(words);
        }

        return [options.Value.Converter is null ? ConverterGaps.NoSandbox : ConverterGaps.NoResponse];
    }

    /// <summary>Returns whether the converter supports a format.</summary>
    /// <exception cref="DependencyUnavailableException">The service at Print:Converter has never responded.</exception>
    public async Task<bool> SupportsAsync(string format, CancellationToken cancellationToken)
    {
        await RefreshFormatsAsync().WaitAsync(cancellationToken);
        if (_formats is { } formats)
        {
            return formats.Contains(format);
        }

        if (options.Value.Converter is not null)
        {
            throw new DependencyUnavailableException("The service at Print:Converter is not responding.");
        }

        return false;
    }

    /// <summary>
    /// Converts a spool file to PDF, overwriting the original. If the PDF is too large, the file is left empty.
    /// </summary>
    /// <returns>The PDF's length in bytes, even if it is too large. 0 if the conversion failed.</returns>
    /// <exception cref="TimeoutException">The queue is full, or the timeout has elapsed.</exception>
    /// <exception cref="DependencyUnavailableException">The converter is unavailable.</exception>
    public async Task<long> ConvertAsync(
        SpoolFile spool,
        string format,
        DocumentSettings settings,
        QueueCaller sender,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(s_timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            using var lease = await _queue.TryAcquireAsync(sender, linked.Token)
                ?? throw new TimeoutException("Too many files are waiting for conversion.");
            await using var file = spool.Open();
            var layout = settings.Fill ? "fill" : "fit";
            var colors = settings.Gray ? "gray" : "color";
            var request = $"{format} {file.Length} {layout} {colors} {organisation.Current.DefaultLanguage.Code}";
            // If the caller cancels, the conversion stops too, because its sandbox is killed or its connection is
            // closed.
            return await SendRequestAsync(request, file, options.Value.MaxSize, linked.Token);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException("The converter is busy.", exception);
        }
    }

    /// <summary>
    /// Sends <paramref name="request"/> and the file to the converter, and overwrites the file with the response.
    /// </summary>
    /// <returns>
    /// The response's length in bytes. If it exceeds <paramref name="maxBytes"/>, the file is left empty.
    /// </returns>
    private static async Task<long> SendAndOverwriteFileAsync(
        Stream requestStream,
        Stream responseStream,
        string request,
        Stream file,
        long maxBytes,
        CancellationToken cancellationToken
    )
    {
        await requestStream.WriteAsync(Encoding.ASCII.GetBytes(request + '\n'), cancellationToken);
        await file.CopyToAsync(requestStream, cancellationToken);
        await requestStream.FlushAsync(cancellationToken);
        var length = 0L;
        var buffer = new byte[BufferBytes];
        for (var digits = 0; ; digits++)
        {
            await responseStream.ReadExactlyAsync(buffer.AsMemory(0, 1), cancellationToken);
            if (buffer[0] == '\n')
            {
                break;
            }

            if (digits >= MaxLengthDigits || !char.IsAsciiDigit((char)buffer[0]))
            {
                throw new DependencyUnavailableException(
                    "The converter's response does not start with a valid length."
                );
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
            await responseStream.ReadExactlyAsync(buffer.AsMemory(0, count), cancellationToken);
            await file.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }

        return length;
    }

    /// <summary>
    /// Starts reloading the list of supported formats if it is stale. The returned task waits for the reload only if no
    /// list is cached yet.
    /// </summary>
    private Task RefreshFormatsAsync()
    {
        lock (_lock)
        {
            var shouldRetry = _formats is null && options.Value.Converter is not null;
            var isStale = shouldRetry || time.GetElapsedTime(_refreshStartedAt) > s_formatsMaxAge;
            if (_refreshTask is null || (_refreshTask.IsCompleted && isStale))
            {
                _refreshTask = Task.Run(LoadFormatsAsync);
                _refreshStartedAt = time.GetTimestamp();
            }

            return _formats is null ? _refreshTask : Task.CompletedTask;
        }
    }

    private async Task LoadFormatsAsync()
    {
        try
        {
            using var timeout = new CancellationTokenSource(s_timeout, time);
            using var list = new MemoryStream();
            await SendRequestAsync("list", list, MaxFormatListBytes, timeout.Token);
            _formats = Encoding
                .ASCII.GetString(list.ToArray())
                .Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries);
        }
        catch (Exception exception) when (exception is IOException or OperationCanceledException)
        {
            // If Print:Converter is not set, conversion is optional, so log the failure only at debug level. /readyz
            // tells the operator which programs to install.
            LogConverterUnavailable(options.Value.Converter is null ? LogLevel.Debug : LogLevel.Warning, exception);
        }
    }

    private async Task<long> SendRequestAsync(
        string request,
        Stream file,
        long maxBytes,
        CancellationToken cancellationToken
    )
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
                return await SendAndOverwriteFileAsync(stream, stream, request, file, maxBytes, cancellationToken);
            }

            var start = new ProcessStartInfo("bash", [Path.Combine(AppContext.BaseDirectory, "convert.sh"), "--box"])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
            // Clear the environment, which may contain secrets. Code inside the sandbox can read the environment of the
            // bubblewrap process.
            start.Environment.Clear();
            start.Environment["PATH"] = "/usr/bin:/bin";
            using var sandbox = Process.Start(start)!;
            try
            {
                return await SendAndOverwriteFileAsync(
                    sandbox.StandardInput.BaseStream,
                    sandbox.StandardOutput.BaseStream,
                    request,
                    file,
                    maxBytes,
                    cancellationToken
                );
            }
            finally
            {
                sandbox.Kill(entireProcessTree: true);
            }
        }
        catch (Exception exception)
            when (exception is SocketException or Win32Exception or IOException
                && !Failures.IsDependencyUnavailable(exception)
            )
        {
            throw new DependencyUnavailableException("The converter cannot be reached.", exception);
        }
    }

    [LoggerMessage(Message = "The converter for photos and office documents is not responding.")]
    private partial void LogConverterUnavailable(LogLevel level, Exception exception);
}
