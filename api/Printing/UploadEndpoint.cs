using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace Actors.Api.Printing;

/// <summary>Receives a content: to the spool, checked, stored under a name of its own, then given to the file. Never held whole in memory.</summary>
internal static class UploadEndpoint
{
    /// <summary>In the name of a content, which nobody can guess.</summary>
    private const int RandomSymbols = 128;

    public static async Task<IResult> UploadAsync(
        HttpContext http, IGrainFactory grains, IFileStore store, UploadQuota quota, PdfCheckers checkers, TimeProvider time,
        IOptions<PrintingOptions> options, string pin)
    {
        var grain = grains.GetPrintFileGrain(pin);
        if (await grain.GetAsync() is not { } file)
        {
            return PrintProblems.PinUnknown(pin);
        }

        if (file.IsUploaded)
        {
            return PrintProblems.AlreadyUploaded.ToResult();
        }

        var spool = Path.Combine(store.Spool, $"{Guid.NewGuid():N}.part");
        try
        {
            var (length, problem) = await UploadReader.ReceiveAsync(http, () => Open(spool), options.Value);
            if (problem is not null)
            {
                return problem;
            }

            var check = await checkers.CountPagesAsync(spool, PersonOf(http, file), http.RequestAborted);
            if (check.Pages is not { } pages)
            {
                return (check.IsTruncated ? PrintProblems.Truncated : PrintProblems.Corrupted).ToResult();
            }

            // asked before it is stored, so that what cannot be accepted is not; asked again when it is
            var status = PageRanges.Judge(pages, file.Options, options.Value.MaxPageCount);
            if (status is not PrintFileStatus.Done)
            {
                return PrintProblems.Of(status, pin, options.Value);
            }

            return await quota.StoreAsync(http, file, length, async () =>
            {
                var random = RandomNumberGenerator.GetString(options.Value.PinSymbols, RandomSymbols);
                var name = $"{time.GetUtcNow().UtcDateTime:yyyy-MM-dd}-{random}.{FileBody.ExtensionOf(file.Name) ?? "pdf"}";
                await store.SaveAsync(name, spool, http.RequestAborted);
                var command = new AcceptPrintContent(name, pages, length);
                var outcome = await Retry.UntilAnsweredAsync(_ => grain.AcceptAsync(command), PrintService.Patience, time, CancellationToken.None);
                if (outcome.Status is PrintFileStatus.Done)
                {
                    return (true, FileEndpoints.Answer(outcome.File!));
                }

                await store.DeleteAsync(name, CancellationToken.None);
                return (false, PrintProblems.Of(outcome.Status, pin, options.Value));
            });
        }
        finally
        {
            File.Delete(spool);
        }
    }

    private static FileStream Open(string path) => new(path, FileMode.CreateNew, FileAccess.Write, FileShare.None, bufferSize: 0, FileOptions.Asynchronous);

    private static string? PersonOf(HttpContext http, PrintFileInfo file) =>
        file.Owner is { } owner ? $"member {owner.Id}" : UploadQuota.AddressOf(http);
}

/// <summary>Takes the field <c>file</c> out of a multipart body (RFC 7578) and writes it to a stream as it comes.</summary>
internal static class UploadReader
{
    private const int MaxBoundary = 70;
    private const int MaxSections = 16;
    private const int BufferBytes = 64 << 10;

    /// <summary>How long it is, or why it is not taken.</summary>
    /// <param name="open">Opens what the file is written to; called once, when there is one.</param>
    public static async Task<(long Length, IResult? Problem)> ReceiveAsync(HttpContext http, Func<Stream> open, PrintingOptions options)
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

    private static async Task<(long Length, IResult? Problem)> ReadSectionsAsync(HttpContext http, Func<Stream> open, PrintingOptions options)
    {
        if (!MediaTypeHeaderValue.TryParse(http.Request.ContentType, out var type)
            || !type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase)
            || HeaderUtilities.RemoveQuotes(type.Boundary) is not { Length: > 0 and <= MaxBoundary } boundary)
        {
            return (0, PrintProblems.NothingReceived.ToResult());
        }

        var reader = new MultipartReader(boundary.Value!, http.Request.Body)
        {
            // the file's own limit is told before this one, which is for the parts that nobody reads
            BodyLengthLimit = options.MaxSize + (2 * BufferBytes),
        };
        long? received = null;
        for (var count = 0; await FromClientAsync(() => reader.ReadNextSectionAsync(http.RequestAborted)) is { } section; count++)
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
                return (0, PrintProblems.SizeExceeded(options));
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
    private static async Task<long?> CopyAsync(Stream body, Func<Stream> open, long max, CancellationToken cancellationToken)
    {
        await using var spool = open();
        var buffer = new byte[BufferBytes];
        var length = 0L;
        while (await FromClientAsync(() => body.ReadAtLeastAsync(buffer, buffer.Length, false, cancellationToken).AsTask()) is > 0 and var count)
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

/// <summary>
/// How many files, and how many bytes, a member and an address may have here at once. What comes to nothing counts for a while
/// only, so that nobody is locked out by what failed, or by what others began in his name; where a process ends amid an upload,
/// that counts until the file's time is over.
/// </summary>
internal sealed class UploadQuota(KeptFiles kept, IOptions<PrintingOptions> options, TimeProvider time)
{
    private static readonly TimeSpan s_while = TimeSpan.FromMinutes(15);

    /// <summary>The address that files count for; null for a program that sends for everybody.</summary>
    public static string? AddressOf(HttpContext http) =>
        Caller.HasScope(http.User, Scopes.PrintFileSend) ? null : GuessLimiter.Network(http.Connection.RemoteIpAddress);

    /// <summary>Notes a file to come; the problem when there are too many.</summary>
    public async Task<IResult?> BeginAsync(HttpContext http, Guid file, PrintOwner? owner)
    {
        var sum = await KeepAsync(http, file, file, owner, bytes: 0, time.GetUtcNow() + s_while);
        return sum is null || (sum.MemberFiles <= options.Value.MemberFiles && sum.AddressFiles <= options.Value.AddressFiles) ? null : await RefuseAsync(file);
    }

    /// <summary>Has a content stored, for which there must be room.</summary>
    /// <param name="store">Stores it: whether that is done, and the answer.</param>
    public async Task<IResult> StoreAsync(HttpContext http, PrintFileInfo file, long bytes, Func<Task<(bool IsStored, IResult Answer)>> store)
    {
        // under an id of its own: another upload of the same file may be under way
        var upload = Guid.NewGuid();
        var sum = await KeepAsync(http, upload, file.Id, file.Owner, bytes, file.ExpiresAt);
        if (sum is not null && (sum.MemberBytes > options.Value.MemberBytes || sum.AddressBytes > options.Value.AddressBytes))
        {
            return await RefuseAsync(upload);
        }

        var isStored = false;
        try
        {
            (isStored, var answer) = await store();
            return answer;
        }
        finally
        {
            if (!isStored && sum is not null)
            {
                await kept.ForgetAsync(upload, CancellationToken.None);
            }
        }
    }

    /// <summary>The file is there no more.</summary>
    public ValueTask ForgetAsync(Guid file) => kept.ForgetAsync(file, CancellationToken.None);

    /// <summary>What member and address have with it; null where neither counts, as when a program sends for everybody.</summary>
    private async ValueTask<KeptSum?> KeepAsync(HttpContext http, Guid id, Guid file, PrintOwner? owner, long bytes, DateTimeOffset until)
    {
        var address = AddressOf(http);
        return owner is null && address is null ? null : await kept.KeepAsync(new KeptFile(id, file, owner?.Id, address, bytes, until), CancellationToken.None);
    }

    private async Task<IResult> RefuseAsync(Guid id)
    {
        await kept.ForgetAsync(id, CancellationToken.None);
        return PrintProblems.TooMuchKept.ToResult();
    }
}
