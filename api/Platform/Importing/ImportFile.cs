using Actors.Importing;
using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.Importing;

/// <summary>Reads uploaded files with <see cref="SheetReader"/>, a few at a time, and reports errors as problems.</summary>
internal static class ImportFile
{
    public const int MaxBytes = SheetReader.MaxBytes;
    private const int MaxBytesInMemory = 1 << 20;

    public static readonly Problem CharsetUnknown = new(
        "charset_unknown",
        400,
        Translatable("The file’s character set was not recognised. Choose it, or save the file as XLSX or CSV UTF-8.")
    );

    private static readonly Problem s_tooLarge = new("too_large", 413, Translatable("The file is too large."));

    private static readonly Problem s_fileUnreadable = new(
        "file_unreadable",
        400,
        Translatable(
            "The file is empty, damaged, or neither CSV nor Excel. Open it in a spreadsheet and save it as "
                + "XLSX, without a password."
        )
    );

    private static readonly FairQueue s_queue = new(capacity: 2, maxQueued: 100);

    /// <exception cref="ProblemException">The file is larger than <see cref="MaxBytes"/>.</exception>
    public static void EnsureWithinSize(long? bytes)
    {
        if (bytes > MaxBytes)
        {
            throw new ProblemException(
                s_tooLarge,
                Translatable(
                    "The file is larger than {max} MB. Split it, or remove the columns and sheets that you do not need.",
                    MaxBytes >> 20
                )
            );
        }
    }

    /// <summary>Reads a file and returns its visible, non-empty sheets. Throws if there are none.</summary>
    /// <remarks>An upload waits for its turn in a temporary file, and so takes no memory.</remarks>
    /// <exception cref="ProblemException">The file is too large or cannot be read, or the queue is full.</exception>
    public static async Task<Sheet[]> ReadAsync(
        ImportReservation reservation,
        Stream upload,
        Encoding? charset,
        CancellationToken cancellationToken
    )
    {
        await using var file = new FileBufferingReadStream(upload, MaxBytesInMemory);
        await file.DrainAsync(cancellationToken);
        EnsureWithinSize(file.Length);

        await reservation.StartWorkAsync(file.Length, cancellationToken);
        using var lease = await s_queue.TryAcquireAsync(reservation.Caller, cancellationToken)
            ?? throw new ProblemException(Problem.Busy);
        try
        {
            return await Task.Run(() => SheetReader.Read(file, charset, cancellationToken), cancellationToken);
        }
        catch (SheetException exception)
        {
            var problem = exception.Error switch
            {
                SheetError.TooLarge => s_tooLarge,
                SheetError.CharsetUnknown => CharsetUnknown,
                _ => s_fileUnreadable,
            };
            throw problem == s_tooLarge
                ? new ProblemException(problem, exception.Detail)
                : ProblemException.ForField(ProblemException.WholeBody, exception.Detail ?? problem.Title, problem);
        }
    }
}
