namespace Actors.Api.Printing;

/// <summary>
/// Streams an upload to a spool file, without buffering it, and passes it to <see cref="FileIntake"/>.
/// </summary>
internal static class UploadEndpoint
{
    /// <summary>Handles print-api's upload route, which receives a PDF in a multipart form or as the body.</summary>
    public static Task<IResult> UploadPrintApiPdfAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        GuestFiles guests,
        IOptions<PrintingOptions> options,
        string pin
    ) =>
        ReceiveAndStoreAsync(http, grains, intake, guests, pin, conversion: null, async spool =>
            (await UploadReader.ReceiveAsync(http, spool.Open, options.Value)).Problem
        );

    /// <summary>Receives a file in any supported format as the raw request body, and converts it to PDF.</summary>
    public static Task<IResult> UploadAndConvertAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        GuestFiles guests,
        IOptions<PrintingOptions> options,
        string pin,
        bool fill = false
    ) =>
        ReceiveAndStoreAsync(
            http,
            grains,
            intake,
            guests,
            pin,
            new DocumentSettings(PrintOptions.Default, Fill: fill),
            async spool =>
            {
                try
                {
                    var length = await UploadReader.CopyAsync(
                        http.Request.Body,
                        spool.Open,
                        options.Value.MaxSize,
                        http.RequestAborted
                    );
                    return length switch
                    {
                        null => PrintProblems.CreateFileTooLargeResult(options.Value).ToResult(),
                        0 => throw CreateNoFileException(),
                        _ => null,
                    };
                }
                catch (InvalidDataException)
                {
                    throw CreateNoFileException();
                }
            }
        );

    private static ProblemException CreateNoFileException() =>
        ProblemException.ForField(
            ProblemException.WholeBody,
            PrintProblems.NoFileReceived.Title,
            PrintProblems.NoFileReceived
        );

    /// <summary>Receives, validates and stores the content of the file with this PIN.</summary>
    /// <param name="receive">Writes the body to the spool file. Returns an error response, or null on success.</param>
    private static async Task<IResult> ReceiveAndStoreAsync(
        HttpContext http,
        IGrainFactory grains,
        FileIntake intake,
        GuestFiles guests,
        string pin,
        DocumentSettings? conversion,
        Func<SpoolFile, Task<IResult?>> receive
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.CreateUnknownPinResult(pin).ToResult();
        }

        // print-api reports a second upload as 415. On our own route, it is a conflict.
        var alreadyUploaded = conversion is null
            ? PrintProblems.AlreadyUploaded
            : PrintProblems.AlreadyUploaded with
            {
                Status = StatusCodes.Status409Conflict,
            };
        if (file.IsUploaded)
        {
            return alreadyUploaded.ToResult();
        }

        var address = FileCountQuota.GetQuotaIpAddress(http);
        await using var spool = intake.CreateSpoolFile(
            file.Id,
            file.Owner,
            address,
            new($"file {file.Id}", http.Abort)
        );
        try
        {
            if (await receive(spool) is { } error)
            {
                return error;
            }

            if (await guests.IsOverFileLimitAsync(file, http.RequestAborted))
            {
                return PrintProblems.StorageQuotaExceeded.ToResult();
            }

            var result = await intake.StoreUploadAsync(file, spool, conversion, address, http.RequestAborted);
            if (result.Rejection is not null)
            {
                return result.Rejection.Problem == PrintProblems.AlreadyUploaded
                    ? alreadyUploaded.ToResult()
                    : result.Rejection.ToResult();
            }

            return conversion is null ? FileEndpoints.CreateFileResponse(result.File!) : Results.NoContent();
        }
        catch (ProblemException exception) when (exception.Problem != PrintProblems.NoFileReceived)
        {
            return exception.Problem.ToResult();
        }
    }
}
