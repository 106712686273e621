using static Actors.Api.Printing.IppTag;

namespace Actors.Api.Printing;

/// <summary>Builds the IPP printer and job attributes that PWG 5100.14 requires of a personal printer.</summary>
internal static class IppAttributeBuilder
{
    /// <summary>The page margin in hundredths of a millimetre, the unit of all IPP media dimensions.</summary>
    private const int MarginHundredthsOfMm = 423;
    private const int MaxLocationBytes = 127;
    private const string A4MediaName = "iso_a4_210x297mm";

    // Enum values from RFC 8011, sections 5.2 and 5.4.11.
    private const int PrinterStateIdle = 3;
    private const int QualityNormal = 4;
    private const int FinishingsNone = 3;

    /// <summary>
    /// IPP expresses times as seconds since the printer started. This fixed date serves as the start, so that all API
    /// processes report the same times.
    /// </summary>
    private static readonly DateTimeOffset s_printerStartTime = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly byte[] s_dpi300 = [0, 0, 1, 44, 0, 0, 1, 44, 3];
    private static readonly string[] s_marginAttributeNames =
    [
        "media-top-margin",
        "media-bottom-margin",
        "media-left-margin",
        "media-right-margin",
    ];
    private static readonly string[] s_jobTemplateAttributes =
    [
        "copies",
        "sides",
        "page-ranges",
        "print-color-mode",
        "print-scaling",
        "print-quality",
        "orientation-requested",
        "media",
        "media-col",
        "finishings",
        "printer-resolution",
        "output-bin",
        "multiple-document-handling",
    ];

    private static readonly IppAttributeValues[] s_a4Dimensions =
    [
        new(Integer, "x-dimension", 21_000),
        new(Integer, "y-dimension", 29_700),
    ];
    private static readonly IppAttributeValues[] s_mediaAttributes =
    [
        new(Collection, "media-size", [s_a4Dimensions]),
        .. s_marginAttributeNames.Select(name => new IppAttributeValues(Integer, name, MarginHundredthsOfMm)),
        new(Keyword, "media-source", "main"),
        new(Keyword, "media-type", "stationery"),
    ];

    /// <summary>
    /// Returns whether an attribute describes a print option, such as <c>copies</c> or <c>sides-supported</c>. IPP
    /// calls these job template attributes (RFC 8011, 5.2).
    /// </summary>
    public static bool IsJobTemplate(string name) =>
        s_jobTemplateAttributes.Any(known =>
            name == known || name == $"{known}-default" || name == $"{known}-supported"
        );

    public static string[] GetMediaTypes(PrintableFormats printable) =>
        [
            "application/octet-stream",
            "application/pdf",
            "image/jpeg",
            "image/png",
            .. printable.Formats.Select(DocumentMediaTypes.Find).OfType<string>(),
            .. printable.Raster ? ["image/pwg-raster", "image/urf"] : Array.Empty<string>(),
        ];

    /// <summary>Returns all attributes of a printer.</summary>
    /// <param name="uri">The printer's IPP URI.</param>
    /// <param name="site">The public base URL of the web pages.</param>
    public static IppAttributeValues[] GetPrinterAttributes(
        PersonalPrinter printer,
        string uri,
        string site,
        PrintableFormats printable,
        PrintingOptions options,
        OrganisationProfile organisation,
        DateTimeOffset now
    ) =>
        [
            new(IppTag.Uri, "printer-uri-supported", uri),
            new(Keyword, "uri-security-supported", uri.StartsWith("ipps", StringComparison.Ordinal) ? "tls" : "none"),
            new(Keyword, "uri-authentication-supported", "none"),
            new(IppTag.Uri, "printer-uuid", $"urn:uuid:{HashedUuid.Create(Encoding.ASCII.GetBytes(printer.Id))}"),
            new(Name, "printer-name", options.PrinterName),
            new(Text, "printer-info", options.PrinterName),
            new(Text, "printer-make-and-model", "Actors Print Counter"),
            new(
                Text,
                "printer-device-id",
                $"MFG:Actors;MDL:Print Counter;CMD:PDF{(printable.Raster ? ",PWGRaster,URF" : "")};"
            ),
            new(Text, "printer-location", GetLocation(organisation)),
            new(Text, "printer-organization", organisation.IsNamed ? organisation.Name : ""),
            new(Text, "printer-organizational-unit", ""),
            new(Text, "printer-state-message", ""),
            new(Unknown, "printer-geo-location", ""),
            new(IppTag.Uri, "printer-more-info", $"{site}/print"),
            new(IppTag.Uri, "printer-supply-info-uri", $"{site}/print"),
            new(IppTag.Uri, "printer-icons", $"{site}/brand/icon-192.png", $"{site}/brand/icon-512.png"),
            new(Octets, "printer-supply", "type=toner;maxcapacity=100;level=-2;colorantname=black;"),
            new(Text, "printer-supply-description", "Toner"),
            // Always report the printer as idle. It has no queue: each document is processed during its request.
            new(IppTag.Enum, "printer-state", PrinterStateIdle),
            new(Keyword, "printer-state-reasons", "none"),
            new(IppTag.Boolean, "printer-is-accepting-jobs", true),
            new(Integer, "queued-job-count", 0),
            new(Integer, "printer-up-time", ToUpTimeSeconds(now)),
            new(IppTag.DateTime, "printer-current-time", now),
            .. ((string[])["printer-config-change", "printer-state-change"]).SelectMany(name =>
                (IppAttributeValues[])
                    [new(IppTag.DateTime, $"{name}-date-time", s_printerStartTime), new(Integer, $"{name}-time", 1)]
            ),
            new(Keyword, "ipp-versions-supported", "1.1", "2.0"),
            new(Keyword, "ipp-features-supported", printable.Raster ? "ipp-everywhere" : "none"),
            new(
                IppTag.Enum,
                "operations-supported",
                [.. System.Enum.GetValues<IppPrinter.Operation>().Select(operation => (int)operation)]
            ),
            new(IppTag.Charset, "charset-configured", "utf-8"),
            new(IppTag.Charset, "charset-supported", "utf-8"),
            new(IppTag.Language, "natural-language-configured", GetNaturalLanguage(printer)),
            new(IppTag.Language, "generated-natural-language-supported", GetNaturalLanguage(printer)),
            new(Keyword, "compression-supported", "none", "gzip"),
            new(Keyword, "pdl-override-supported", "attempted"),
            new(IppTag.Boolean, "multiple-document-jobs-supported", true),
            .. DefaultAndSupported(
                Keyword,
                "multiple-document-handling",
                "separate-documents-collated-copies",
                "separate-documents-uncollated-copies"
            ),
            new(Integer, "multiple-operation-time-out", (int)PrinterStore.JobTimeout.TotalSeconds),
            new(Keyword, "multiple-operation-time-out-action", "abort-job"),
            new(IppTag.Boolean, "job-ids-supported", true),
            new(IppTag.Boolean, "preferred-attributes-supported", false),
            new(Keyword, "printer-get-attributes-supported", "document-format"),
            new(Keyword, "which-jobs-supported", "completed", "not-completed", "all"),
            new(Keyword, "job-creation-attributes-supported", s_jobTemplateAttributes),
            new(Keyword, "overrides-supported", "document-number", "pages"),
            .. DefaultAndSupported(Keyword, "identify-actions", "display"),
            .. DefaultAndSupported(MediaType, "document-format", GetMediaTypes(printable)),
            .. printable.Raster
                ? (IppAttributeValues[])
                    [
                        new(Keyword, "urf-supported", "V1.4", "CP1", "W8", "SRGB24", "RS300", "DM1"),
                        new(Resolution, "pwg-raster-document-resolution-supported", s_dpi300),
                        new(Keyword, "pwg-raster-document-sheet-back", "normal"),
                        new(Keyword, "pwg-raster-document-type-supported", "sgray_8", "srgb_8"),
                    ]
                : [],
            new(Integer, "copies-default", 1),
            new(IppTag.Range, "copies-supported", (1, options.MaxPageCount)),
            new(IppTag.Boolean, "page-ranges-supported", true),
            new(IppTag.Boolean, "color-supported", true),
            new(Integer, "pages-per-minute", 20),
            new(Integer, "pages-per-minute-color", 20),
            .. DefaultAndSupported(Keyword, "sides", "one-sided", "two-sided-long-edge", "two-sided-short-edge"),
            .. DefaultAndSupported(
                Keyword,
                "print-color-mode",
                printable.Gray ? ["color", "monochrome", "auto"] : ["color", "auto"]
            ),
            .. DefaultAndSupported(Keyword, "print-scaling", "fit", "fill"),
            .. DefaultAndSupported(Keyword, "print-content-optimize", "auto"),
            .. DefaultAndSupported(Keyword, "print-rendering-intent", "auto"),
            .. DefaultAndSupported(Keyword, "output-bin", "face-down"),
            .. DefaultAndSupported(Resolution, "printer-resolution", s_dpi300),
            .. DefaultAndSupported(IppTag.Enum, "print-quality", QualityNormal),
            // Portrait, landscape, reverse landscape and reverse portrait.
            .. DefaultAndSupported(IppTag.Enum, "orientation-requested", 3, 4, 5, 6),
            .. DefaultAndSupported(IppTag.Enum, "finishings", FinishingsNone),
            .. DefaultAndSupported(Keyword, "media", A4MediaName),
            new(Keyword, "media-ready", A4MediaName),
            new(Keyword, "media-col-supported", [.. s_mediaAttributes.Select(member => member.Name)]),
            new(Keyword, "media-source-supported", "main"),
            new(Keyword, "media-type-supported", "stationery"),
            new(Collection, "media-size-supported", [s_a4Dimensions]),
            .. s_marginAttributeNames.Select(name => new IppAttributeValues(
                Integer,
                $"{name}-supported",
                MarginHundredthsOfMm
            )),
            .. ((string[])["media-col-default", "media-col-ready", "media-col-database"]).Select(
                name => new IppAttributeValues(Collection, name, [s_mediaAttributes])
            ),
        ];

    /// <summary>Returns the language tag of a printer's messages. IPP requires lower case (RFC 8011, 5.1.9).</summary>
    public static string GetNaturalLanguage(PersonalPrinter printer) =>
        PrinterTexts.GetLanguage(printer).Code.ToLowerInvariant();

    public static IppAttributeValues[] GetJobAttributes(
        PrinterJob job,
        string printer,
        Language language,
        PrintingOptions options,
        DateTimeOffset now
    ) =>
        [
            new(Integer, "job-id", job.Id),
            new(IppTag.Uri, "job-uri", $"{printer}/{job.Id}"),
            new(IppTag.Uri, "job-printer-uri", printer),
            new(Name, "job-name", job.Name),
            new(Name, "job-originating-user-name", job.User),
            new(IppTag.Enum, "job-state", (int)job.State),
            new(
                Keyword,
                "job-state-reasons",
                job.State switch
                {
                    PrinterJobState.Completed => "job-completed-successfully",
                    PrinterJobState.Canceled => "job-canceled-by-user",
                    PrinterJobState.Aborted => "aborted-by-system",
                    _ => "job-incoming",
                }
            ),
            new(
                Text,
                "job-state-message",
                job.State switch
                {
                    PrinterJobState.Completed => language.L("Ready to print. Your PIN is on the print page."),
                    PrinterJobState.Aborted => PrinterTexts.ExplainProblem(job.Problem, language, options),
                    _ => "",
                }
            ),
            new(Integer, "job-printer-up-time", ToUpTimeSeconds(now)),
            new(Integer, "time-at-creation", ToUpTimeSeconds(job.CreatedAt)),
            .. ((string[])["time-at-processing", "time-at-completed"]).Select(name =>
                job.EndedAt is { } ended
                    ? new IppAttributeValues(Integer, name, ToUpTimeSeconds(ended))
                    : new IppAttributeValues(NoValue, name, "")
            ),
            new(Integer, "job-impressions-completed", 0),
        ];

    /// <summary>
    /// Returns the "-default" and "-supported" attributes of an option. The first value is the default.
    /// </summary>
    private static IppAttributeValues[] DefaultAndSupported(IppTag tag, string name, params object[] values) =>
        [new(tag, $"{name}-default", values[0]), new(tag, $"{name}-supported", values)];

    private static int ToUpTimeSeconds(DateTimeOffset time) =>
        Math.Max(1, (int)(time - s_printerStartTime).TotalSeconds);

    /// <summary>Returns the organisation's name, which print dialogs show, if it fits (RFC 8011, 5.4.5).</summary>
    private static string GetLocation(OrganisationProfile organisation) =>
        organisation.IsNamed && Encoding.UTF8.GetByteCount(organisation.Name) <= MaxLocationBytes
            ? organisation.Name
            : "";
}
