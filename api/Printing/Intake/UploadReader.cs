using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Printing;

/// <summary>
/// Copies an upload to a stream as it arrives: the <c>file</c> field of a multipart form (RFC 7578), or else the whole
/// body.
/// </summary>
internal static class UploadReader
{
    private const int MaxBoundaryLength = 70;
    private const int MaxSections = 16;
    private const int BufferBytes = 64 << 10;

    /// <summary>Receives the file and returns either its length or an error response.</summary>
    /// <param name="open">Opens the destination stream. Called at most once.</param>
    public static async Task<(long Length, IResult? Problem)> ReceiveAsync(
        HttpContext http,
        Func<Stream> open,
        PrintingOptions options
    )
    {
        try
        {
            var isForm =
                MediaTypeHeaderValue.TryParse(http.Request.ContentType, out var type)
                && type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase);
            return isForm
                ? await ReadSectionsAsync(http, type!, open, options)
                : await ReadRawBodyAsync(http, open, options);
        }
        catch (BadHttpRequestException exception)
        {
            http.Response.Headers.Connection = "close";
            return (0, Problem.FromStatus(exception.StatusCode).ToResult());
        }
        catch (InvalidDataException)
        {
            return (0, PrintProblems.NoFileReceived.ToResult());
        }
    }

    /// <remarks>
    /// The declared type is ignored, because clients such as curl send a default one. The content is checked later.
    /// </remarks>
    private static async Task<(long Length, IResult? Problem)> ReadRawBodyAsync(
        HttpContext http,
        Func<Stream> open,
        PrintingOptions options
    ) =>
        await CopyAsync(http.Request.Body, open, options.MaxSize, http.RequestAborted) switch
        {
            null => (0, PrintProblems.CreateFileTooLargeResult(options).ToResult()),
            0 => (0, PrintProblems.NoFileReceived.ToResult()),
            long length => (length, null),
        };

    private static async Task<(long Length, IResult? Problem)> ReadSectionsAsync(
        HttpContext http,
        MediaTypeHeaderValue type,
        Func<Stream> open,
        PrintingOptions options
    )
    {
        if (HeaderUtilities.RemoveQuotes(type.Boundary) is not { Length: > 0 and <= MaxBoundaryLength } boundary)
        {
            return (0, PrintProblems.NoFileReceived.ToResult());
        }

        var reader = new MultipartReader(boundary.Value!, http.Request.Body)
        {
            // Keep this limit above the maximum file size. An oversized file is then caught by CopyAsync, which gives
            // the client a "too large" error. This limit only bounds the other form fields.
            BodyLengthLimit = options.MaxSize + (2 * BufferBytes),
        };
        long? received = null;
        for (var count = 0; ; count++)
        {
            var section = await ReadFromClientAsync(() => reader.ReadNextSectionAsync(http.RequestAborted));
            if (section is null)
            {
                break;
            }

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
                return (0, PrintProblems.NoFileReceived.ToResult(Translatable("Send one file.")));
            }

            if (!IsAllowedContentType(section.ContentType, options))
            {
                return (0, PrintProblems.CreateUnsupportedTypeResult(options, section.ContentType));
            }

            received = await CopyAsync(section.Body, open, options.MaxSize, http.RequestAborted);
            if (received is null)
            {
                return (0, PrintProblems.CreateFileTooLargeResult(options).ToResult());
            }
        }

        return received is { } length ? (length, null) : (0, PrintProblems.NoFileReceived.ToResult());
    }

    private static bool IsFile(MultipartSection section) =>
        ContentDispositionHeaderValue.TryParse(section.ContentDisposition, out var disposition)
        && disposition.DispositionType.Equals("form-data", StringComparison.OrdinalIgnoreCase)
        && HeaderUtilities.RemoveQuotes(disposition.Name).Equals("file", StringComparison.Ordinal);

    private static bool IsAllowedContentType(string? contentType, PrintingOptions options) =>
        MediaTypeHeaderValue.TryParse(contentType, out var type)
        && options.ContentTypes.Any(allowed => type.MediaType.Equals(allowed, StringComparison.OrdinalIgnoreCase));

    /// <summary>Copies a body and returns its length in bytes, or null if it exceeds <paramref name="maxBytes"/>.</summary>
    /// <exception cref="InvalidDataException">The body is malformed or incomplete.</exception>
    public static async Task<long?> CopyAsync(
        Stream body,
        Func<Stream> open,
        long maxBytes,
        CancellationToken cancellationToken
    )
    {
        await using var spool = open();
        var buffer = new byte[BufferBytes];
        var length = 0L;
        while (true)
        {
            var count = await ReadFromClientAsync(() =>
                body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancellationToken).AsTask()
            );
            if (count == 0)
            {
                break;
            }

            length += count;
            if (length > maxBytes)
            {
                return null;
            }

            await spool.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }

        return length;
    }

    /// <summary>Runs a read from the request body, and converts an IOException to InvalidDataException.</summary>
    /// <exception cref="InvalidDataException">The body is malformed or incomplete.</exception>
    private static async Task<T> ReadFromClientAsync<T>(Func<Task<T>> read)
    {
        try
        {
            return await read();
        }
        catch (IOException exception) when (exception is not BadHttpRequestException)
        {
            throw new InvalidDataException("The request body is malformed or incomplete.", exception);
        }
    }
}
