using System.Xml.Linq;
using Actors.Api.Notifications;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>
/// The routes of personal printers. The print page authenticates with the printer's secret. IPP clients authenticate
/// with a key derived from that secret (see <see cref="PrinterService"/>).
/// </summary>
internal static class PrinterEndpoints
{
    public static void MapPrinters(this IEndpointRouteBuilder api)
    {
        api.MapPost("/printers", CreateAsync)
            .WithName("createPrinter")
            .WithSummary("Creates a personal printer for a member. The printer's secret is returned only once.")
            .Produces<PrinterSecret>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        var printer = api.MapGroup("/printers/{secret}");
        printer
            .MapGet("", GetAsync)
            .WithName("getPrinter")
            .WithSummary("Returns the printer's IPP address and its jobs with their PINs.");
        printer.MapGet("qr.svg", GetQrCodeAsync).ExcludeFromDescription();
        printer.MapGet("printer.mobileconfig", GetAppleProfileAsync).ExcludeFromDescription();
        printer.MapPost("tokens", CreateUserTokenAsync).ExcludeFromDescription();
        printer
            .MapPost("mail/codes", SendMailCodeAsync)
            .WithName("sendPrinterMailCode")
            .WithSummary(
                "Sends a confirmation code to an email address. "
                    + "The code expires after 15 minutes or five wrong attempts."
            )
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        printer
            .MapPut("mail", ConfirmMailAsync)
            .WithName("confirmPrinterMail")
            .WithSummary(
                "Confirms an email address with the code that was mailed to it. "
                    + "The address can then send documents to this printer."
            )
            .Produces(StatusCodes.Status204NoContent);
        printer
            .MapDelete("", DeleteAsync)
            .WithName("deletePrinter")
            .WithSummary("Revokes the printer. Files that were already sent to it are kept.")
            .Produces(StatusCodes.Status204NoContent);
    }

    public static void MapIpp(this IEndpointRouteBuilder app)
    {
        var ipp = app.MapGroup(PrinterService.IppPath + "/{key}").ExcludeFromDescription();
        ipp.MapGet("", () => Results.Redirect("/print"));
        foreach (var path in (string[])["", "{job:int}"])
        {
            // IppPrinter enforces the size limit itself, after decompressing the document.
            ipp.MapPost(path, (HttpContext http, IppPrinter printer, string key) => printer.HandleAsync(http, key))
                .WithStreamedBody()
                .WithMetadata(new DisableRequestSizeLimitAttribute());
        }
    }

    private static async Task<IResult> CreateAsync(
        NewPrinter body,
        HttpContext http,
        MemberLookup members,
        PrinterService printers
    )
    {
        var language = ParseLanguage(body.Language);
        var (wait, owner, _) = await members.FindAsync(http, body.Surname, body.Number);
        if (wait is { } retryAfter)
        {
            return http.CreateTooManyAttemptsResult(retryAfter);
        }

        if (members.FindRefusal(owner) is { } refusal)
        {
            return refusal.ToResult();
        }

        var secret = await printers.CreateAsync(owner!.Owner, language, http.RequestAborted);
        return Results.Created($"/api/print/printers/{secret}", new PrinterSecret(secret));
    }

    private static Language ParseLanguage(string? tag)
    {
        if (Languages.Find(tag) is { } language)
        {
            return language;
        }

        var error = Translatable("'language' must be one of: {codes}.", string.Join(", ", Languages.All));
        throw ProblemException.ForField("language", error);
    }

    private static async Task<PrinterResponse> GetAsync(
        string secret,
        HttpContext http,
        PrinterService printers,
        PrinterStore store,
        PublicUrlProvider address,
        PrinterMailService mail,
        IOptions<PrintingOptions> options
    )
    {
        var (printer, owner) = await GetPrinterBySecretAsync(secret, http, printers);
        var jobs = (await store.ListJobsAsync(printer.Id, http.RequestAborted)).Where(job =>
            job.Pin is not null || job.Problem is not null
        );
        return new(
            options.Value.PrinterName,
            owner.Surname,
            PrinterService.GetIppAddress(address.GetBaseUrl(http.Request), PrinterService.DeriveIppKey(secret)),
            await mail.GetSettingsAsync(printer, http.RequestAborted),
            [.. jobs.Select(job => new PrinterJobResponse(job.Id, job.Name, job.CreatedAt, job.Pin, job.Problem))]
        );
    }

    private static async Task<IResult> SendMailCodeAsync(
        string secret,
        SendMailCodeRequest body,
        HttpContext http,
        PrinterService printers,
        PrinterMailService mail
    )
    {
        var (printer, _) = await GetPrinterBySecretAsync(secret, http, printers);
        var caller = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        await mail.SendCodeAsync(printer, body.Address, caller, http.RequestAborted);
        return Results.NoContent();
    }

    private static async Task<IResult> ConfirmMailAsync(
        string secret,
        ConfirmMailRequest body,
        HttpContext http,
        PrinterService printers,
        PrinterMailService mail
    )
    {
        var (printer, _) = await GetPrinterBySecretAsync(secret, http, printers);
        await mail.ConfirmAsync(printer, body.Code, http.RequestAborted);
        return Results.NoContent();
    }

    /// <summary>Returns a QR code that opens this personal printer's page on another device.</summary>
    private static async Task<IResult> GetQrCodeAsync(
        string secret,
        HttpContext http,
        PrinterService printers,
        PublicUrlProvider address
    )
    {
        await GetPrinterBySecretAsync(secret, http, printers);
        return Results.Text(
            QrImage.ToSvg($"{address.GetBaseUrl(http.Request)}/print#printer={secret}", label: null),
            "image/svg+xml"
        );
    }

    /// <summary>
    /// Returns a configuration profile that adds the printer to an iPhone or iPad. iOS offers no other way to add a
    /// printer by its address.
    /// </summary>
    /// <remarks>See https://developer.apple.com/documentation/devicemanagement/airprint.</remarks>
    private static async Task<IResult> GetAppleProfileAsync(
        string secret,
        HttpContext http,
        PrinterService printers,
        PublicUrlProvider address,
        IOptions<PrintingOptions> options
    )
    {
        var printer = await GetPrinterBySecretAsync(secret, http, printers);
        var site = new Uri(address.GetBaseUrl(http.Request));
        var destination = Dictionary(
            ("IPAddress", site.IdnHost),
            ("Port", site.Port),
            ("ResourcePath", $"{PrinterService.IppPath}/{PrinterService.DeriveIppKey(secret)}"),
            ("ForceTLS", site.Scheme is "https")
        );
        var profile = Payload(
            "Configuration",
            "PayloadContent",
            Payload("com.apple.airprint", "AirPrint", destination)
        );
        var list = new XElement("plist", new XAttribute("version", "1.0"), profile);
        return Results.File(
            Encoding.UTF8.GetBytes($"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{list}"),
            "application/x-apple-aspen-config",
            "printer.mobileconfig"
        );

        XElement Payload(string type, string key, XElement content)
        {
            var id = HashedUuid.Create(Encoding.ASCII.GetBytes(type + printer.Id));
            return Dictionary(
                ("PayloadType", type),
                ("PayloadVersion", 1),
                ("PayloadIdentifier", $"actors.printer.{id}"),
                ("PayloadUUID", $"{id}"),
                ("PayloadDisplayName", options.Value.PrinterName),
                (key, new XElement("array", content))
            );
        }

        static XElement Dictionary(params (string Key, object Value)[] entries) =>
            new(
                "dict",
                entries.SelectMany(entry =>
                    (XElement[])
                        [
                            new("key", entry.Key),
                            entry.Value switch
                            {
                                XElement element => element,
                                bool flag => new(flag ? "true" : "false"),
                                int number => new("integer", number),
                                var text => new("string", text),
                            },
                        ]
                )
            );
    }

    private static async Task<UserTokenResponse> CreateUserTokenAsync(
        string secret,
        HttpContext http,
        PrinterService printers
    ) =>
        await printers.CreateUserTokenAsync(await GetPrinterBySecretAsync(secret, http, printers), http.RequestAborted);

    private static async Task<IResult> DeleteAsync(
        string secret,
        HttpContext http,
        PrinterService printers,
        PrinterEraser eraser
    )
    {
        var printer = await GetPrinterBySecretAsync(secret, http, printers);
        await eraser.EraseAsync([printer.Printer], http.RequestAborted);
        return Results.NoContent();
    }

    private static Task<OwnedPrinter> GetPrinterBySecretAsync(
        string secret,
        HttpContext http,
        PrinterService printers
    ) => printers.GetBySecretAsync(secret, http.RequestAborted);
}

/// <summary>A request to create a personal printer, with the member's surname and number.</summary>
/// <param name="Language">
/// The language of the printer's notifications, emails and status messages: the tag of any language that the print page
/// offers, such as en or fr.
/// </param>
public sealed record NewPrinter(
    [property: Required, StringLength(MemberEndpoints.MaxTextLength)] string Surname,
    [property: Required, StringLength(MemberEndpoints.MaxTextLength)] string Number,
    string Language = "en"
);

/// <summary>The secret that gives access to a personal printer's page and PINs.</summary>
public sealed record PrinterSecret(string Secret);

/// <summary>A personal printer.</summary>
/// <param name="Name">The name shown in print dialogs.</param>
/// <param name="Address">The IPP address. Anyone who has it can print as the member and see the job names.</param>
/// <param name="Mail">The settings for printing by email, or null if no mailbox is configured.</param>
/// <param name="Jobs">The jobs that are ready to print or were rejected, newest first.</param>
public sealed record PrinterResponse(
    string Name,
    string Surname,
    string Address,
    PrinterMailSettings? Mail,
    ImmutableArray<PrinterJobResponse> Jobs
);

/// <summary>The email address from which a member wants to send documents.</summary>
public sealed record SendMailCodeRequest([property: Required, StringLength(254)] string Address);

/// <summary>The eight-digit code from the confirmation email.</summary>
public sealed record ConfirmMailRequest([property: Required, StringLength(32)] string Code);

/// <summary>A document that was sent to a personal printer.</summary>
/// <param name="Problem">The error code if the document was rejected, otherwise null.</param>
public sealed record PrinterJobResponse(int Id, string Name, DateTimeOffset At, string? Pin, string? Problem);
