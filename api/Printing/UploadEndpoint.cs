using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Printing;

/// <summary>Receives a file's content into the spool, never whole in memory, and hands it to <see cref="FileIntake"/>.</summary>
internal static class UploadEndpoint
{
    /// <summary>print-api's route: a PDF as a multipart body.</summary>
    public static Task<IResult> UploadAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        IOptions<PrintingOptions> options,
        string pin
    ) =>
        AcceptAsync(http, grains, intake, pin, conversion: null, async spool =>
            (await UploadReader.ReceiveAsync(http, spool.Open, options.Value)).Problem
        );

    /// <summary>The body is a file of any format that can be converted.</summary>
    public static Task<IResult> ConvertAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        IOptions<PrintingOptions> options,
        string pin,
        bool fill = false
    ) => AcceptAsync(http, grains, intake, pin, new PrintTicket(PrintOptions.Default, Fill: fill), async spool =>
        {
            try
            {
                var length = await UploadReader.CopyAsync(
                    http.Request.Body,
                    spool.Open,
                    options.Value.MaxSize,
                    http.RequestAborted
                );
                return length is null ? PrintProblems.SizeExceeded(options.Value).ToResult()
                    : length == 0 ? PrintProblems.NothingReceived.ToResult()
                    : null;
            }
            catch (InvalidDataException)
            {
                return PrintProblems.NothingReceived.ToResult();
            }
        });

    /// <param name="receive">Writes the body to the spool; a problem when it is not taken.</param>
    private static async Task<IResult> AcceptAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        string pin,
        PrintTicket? conversion,
        Func<SpoolFile, Task<IResult?>> receive
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.PinUnknown(pin).ToResult();
        }

        if (file.IsUploaded)
        {
            return PrintProblems.AlreadyUploaded.ToResult();
        }

        var address = UploadQuota.AddressOf(http);
        await using var spool = intake.NewSpool(file.Id, file.Owner, address, new($"file {file.Id}", http.Abort));
        try
        {
            return await receive(spool)
                ?? await intake.AcceptAsync(file, spool, conversion, address, http.RequestAborted) switch
                {
                    { Refused: { } refused } => refused.ToResult(),
                    var taken => conversion is null ? FileEndpoints.Answer(taken.File!) : Results.NoContent(),
                };
        }
        catch (ProblemException refused)
        {
            return refused.Problem.ToResult();
        }
    }
}

/// <summary>Takes the field <c>file</c> out of a multipart body (RFC 7578) and writes it to a stream as it comes.</summary>
internal static class UploadReader
{
    private const int MaxBoundary = 70;
    private const int MaxSections = 16;
    private const int BufferBytes = 64 << 10;

    /// <summary>How long it is, or why it is not taken.</summary>
    /// <param name="open">Opens what the file is written to; called once, when there is one.</param>
    public static async Task<(long Length, IResult? Problem)> ReceiveAsync(
        HttpContext http,
        Func<Stream> open,
        PrintingOptions options
    )
    {
        try
        {
            return await ReadSectionsAsync(http, open, options);
        }
        catch (BadHttpRequestException refused)
        {
            http.Response.Headers.Connection = "close";
            return (0, Problem.OfStatus(refused.StatusCode).ToResult());
        }
        catch (InvalidDataException)
        {
            return (0, PrintProblems.NothingReceived.ToResult());
        }
    }

    private static async Task<(long Length, IResult? Problem)> ReadSectionsAsync(
        HttpContext http,
        Func<Stream> open,
        PrintingOptions options
    )
    {
        if (
            !MediaTypeHeaderValue.TryParse(http.Request.ContentType, out var type)
            || !type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase)
            || HeaderUtilities.RemoveQuotes(type.Boundary) is not { Length: > 0 and <= MaxBoundary } boundary
        )
        {
            return (0, PrintProblems.NothingReceived.ToResult());
        }

        var reader = new MultipartReader(boundary.Value!, http.Request.Body)
        {
            // the file's own limit is told before this one, which is for the parts that nobody reads
            BodyLengthLimit = options.MaxSize + (2 * BufferBytes),
        };
        long? received = null;
        for (
            var count = 0;
            await FromClientAsync(() => reader.ReadNextSectionAsync(http.RequestAborted)) is { } section;
            count++
        )
        {
            if (count == MaxSections)
            {
                throw new InvalidDataException();
            }

            if (!IsFile(section))
            {
                continue;
            }

            if (received is not null)
            {
                return (0, PrintProblems.NothingReceived.ToResult("Send one file.", "Отправьте один файл"));
            }

            if (!IsAllowed(section.ContentType, options))
            {
                return (0, PrintProblems.TypeRefused(options, section.ContentType));
            }

            received = await CopyAsync(section.Body, open, options.MaxSize, http.RequestAborted);
            if (received is null)
            {
                return (0, PrintProblems.SizeExceeded(options).ToResult());
            }
        }

        return received is { } length ? (length, null) : (0, PrintProblems.NothingReceived.ToResult());
    }

    private static bool IsFile(MultipartSection section) =>
        ContentDispositionHeaderValue.TryParse(section.ContentDisposition, out var disposition)
        && disposition.DispositionType.Equals("form-data", StringComparison.OrdinalIgnoreCase)
        && HeaderUtilities.RemoveQuotes(disposition.Name).Equals("file", StringComparison.Ordinal);

    private static bool IsAllowed(string? contentType, PrintingOptions options) =>
        MediaTypeHeaderValue.TryParse(contentType, out var type)
        && options.ContentTypes.Any(allowed => type.MediaType.Equals(allowed, StringComparison.OrdinalIgnoreCase));

    /// <summary>How many bytes there were; null for too many.</summary>
    /// <exception cref="InvalidDataException">The body is broken.</exception>
    public static async Task<long?> CopyAsync(
        Stream body,
        Func<Stream> open,
        long max,
        CancellationToken cancellationToken
    )
    {
        await using var spool = open();
        var buffer = new byte[BufferBytes];
        var length = 0L;
        while (
            await FromClientAsync(() => body.ReadAtLeastAsync(buffer, buffer.Length, false, cancellationToken).AsTask())
                is > 0
                    and var count
        )
        {
            length += count;
            if (length > max)
            {
                return null;
            }

            await spool.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }

        return length;
    }

    /// <summary>A connection that the client ends is a body that is broken; a disk that fails is an outage.</summary>
    /// <exception cref="InvalidDataException">The body is broken.</exception>
    private static async Task<T> FromClientAsync<T>(Func<Task<T>> read)
    {
        try
        {
            return await read();
        }
        catch (IOException broken) when (broken is not BadHttpRequestException)
        {
            throw new InvalidDataException("The multipart body is broken.", broken);
        }
    }
}
