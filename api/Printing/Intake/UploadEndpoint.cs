namespace Actors.Api.Printing;

/// <summary>
/// Streams an upload to a spool file, without buffering it, and passes it to <see cref="FileIntake"/>.
/// </summary>
internal static class UploadEndpoint
{
    /// <summary>Handles print-api's upload route, which receives a PDF in a multipart body.</summary>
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
                        0 => PrintProblems.NoFileReceived.ToResult(),
                        _ => null,
                    };
                }
                catch (InvalidDataException)
                {
                    return PrintProblems.NoFileReceived.ToResult();
                }
            }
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

        if (file.IsUploaded)
        {
            return PrintProblems.AlreadyUploaded.ToResult();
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
                return result.Rejection.ToResult();
            }

            return conversion is null ? FileEndpoints.CreateFileResponse(result.File!) : Results.NoContent();
        }
        catch (ProblemException exception)
        {
            return exception.Problem.ToResult();
        }
    }
}
