using System.Net.Mime;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Endpoints with which staff download a ticket or its QR code.</summary>
internal static class TicketFileEndpoints
{
    private const string LabelDescription = "With `label=true`, the short code is printed below the QR code.";

    public static void MapTicketFiles(this IEndpointRouteBuilder app)
    {
        var certificate = app.MapGroup("/api/campaigns/{slug}/certificates/{certificateId}")
            .RequireCampaignScope(TallyScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithTags("Certificates");
        certificate
            .MapGet("qrcode.png", GetPngAsync)
            .ProducesFile(MediaTypeNames.Image.Png)
            .WithName("getQrCodePng")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns a valid certificate's QR code as a PNG image.")
            .WithDescription(LabelDescription);
        certificate
            .MapGet("qrcode.svg", GetSvgAsync)
            .ProducesFile(MediaTypeNames.Image.Svg)
            .WithName("getQrCodeSvg")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns a valid certificate's QR code as an SVG image.")
            .WithDescription(LabelDescription);
        certificate
            .MapGet("ticket.pdf", GetPdfAsync)
            .ProducesFile(MediaTypeNames.Application.Pdf)
            .WithName("getTicketPdf")
            .WithAuditAction(TallyAudit.ViewAttendee)
            .WithSummary("Returns a valid certificate as the PDF ticket that attendees receive.")
            .WithDescription(
                "`language` is a code such as `de`. "
                    + "Without it, the holder's language applies, or else the `Accept-Language` header."
            );
    }

    private static async Task<FileContentHttpResult> GetPngAsync(
        Caller caller,
        TicketFileService files,
        string slug,
        string certificateId,
        bool? label,
        CancellationToken cancellationToken
    )
    {
        var ticket = await files.GetValidTicketAsync(caller, slug, certificateId, cancellationToken);
        var image = QrImage.ToPng(ticket.QrText, label is true ? ticket.Code : null);
        return TypedResults.File(image, MediaTypeNames.Image.Png);
    }

    private static async Task<FileContentHttpResult> GetSvgAsync(
        Caller caller,
        TicketFileService files,
        string slug,
        string certificateId,
        bool? label,
        CancellationToken cancellationToken
    )
    {
        var ticket = await files.GetValidTicketAsync(caller, slug, certificateId, cancellationToken);
        var image = QrImage.ToSvg(ticket.QrText, label is true ? ticket.Code : null);
        return TypedResults.File(Encoding.UTF8.GetBytes(image), MediaTypeNames.Image.Svg);
    }

    private static async Task<FileContentHttpResult> GetPdfAsync(
        HttpContext http,
        Caller caller,
        TicketFileService files,
        string slug,
        string certificateId,
        string? language
    )
    {
        var requested = language is null ? null : ParseLanguage(language);
        var ticket = await files.GetValidTicketAsync(caller, slug, certificateId, http.RequestAborted);
        var ticketLanguage = requested
            ?? await files.FindHolderLanguageAsync(caller, slug, ticket.Links.Certificate, http.RequestAborted)
            ?? http.GetPublicLanguage();
        var pdf = await files.WritePdfAsync(caller, ticket, ticketLanguage, http.RequestAborted);
        return TypedResults.File(pdf, MediaTypeNames.Application.Pdf, ticket.GetFileName("pdf"));
    }

    private static Language ParseLanguage(string code) =>
        Languages.Find(code) ?? throw ProblemException.ForField("language", TicketLanguages.Describe());
}
