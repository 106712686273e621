namespace Actors.Api.Printing;

/// <summary>Adds the printable file formats to the response of the readiness probe.</summary>
internal sealed class PrintingReadinessDetail(DocumentConverter converter) : IReadinessDetail
{
    public async Task<ReadinessResponse> AddToAsync(ReadinessResponse response) =>
        response.With(new PrintingReadiness(await converter.GetPrintableFormatsAsync()));
}

/// <summary>The printable formats, as a part of <see cref="ReadinessResponse"/>.</summary>
/// <param name="Printing">
/// Which file formats can be printed. A missing document converter does not make the process unready.
/// </param>
internal sealed record PrintingReadiness(PrintableFormats Printing);
