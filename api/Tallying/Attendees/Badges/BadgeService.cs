namespace Actors.Api.Tallying.Attendees;

/// <summary>Previews and prints a campaign's badges and labels for staff.</summary>
internal sealed class BadgeService(
    BadgeRenderer renderer,
    TicketStore ticketStore,
    EntryRulesLookup entryRules,
    BulkLimiter limiter,
    ActionLimiter actionLimiter,
    PollCache cache,
    CampaignActions actions,
    TimeProvider time
)
{
    private static readonly TimeSpan s_largeCountLifetime = TimeSpan.FromSeconds(30);
    private static readonly Problem s_nothingToPrint = new(
        "no_codes",
        404,
        Translatable("There are no valid tickets to print.")
    );

    /// <summary>Returns the number of a campaign's printable certificates, and its ticket types.</summary>
    public async Task<(int Count, ImmutableArray<TicketType> Types)> GetOverviewAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write | Needs.Stored);
        var rules = await entryRules.GetCurrentAsync(slug);
        var printable = await cache.ReadAsync<int>(
            caller,
            (nameof(BadgeService), slug),
            count => PollLifetimes.GetLifetime(count, s_largeCountLifetime),
            cancel => ticketStore.CountAsync(slug, since: null, cancel).AsTask(),
            cancellationToken
        );
        return (printable, rules.Types);
    }

    /// <summary>Draws the first badges of a print run, and checks all of them for missing fonts and cut text.</summary>
    public async Task<BadgePreview> PreviewBadgesAsync(
        Caller caller,
        string slug,
        PrintBadgesRequest request,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var badges = await GetEventAsync(slug);
        var format = Validate(request);
        await access.RecordReadAsync(TallyAudit.PreviewBadges);
        using var lease = await limiter.AcquireAsync(caller, rows: 0, cancellationToken);
        var attendees = await ListAsync(slug, request, cancellationToken);
        return await Task.Run(() => renderer.Preview(badges, format, attendees, cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Renders the badges of valid certificates as a PDF, sorted by surname. A large campaign is split into several
    /// PDFs, called parts. Returns the requested part and the total number of parts.
    /// </summary>
    public Task<(byte[] Pdf, int Parts)> PrintCodesAsync(
        Caller caller,
        string slug,
        PrintBadgesRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            TallyAudit.PrintCodes,
            slug,
            Needs.Write | Needs.AnyState,
            FormatAuditSubject(request),
            async _ =>
            {
                var badges = await GetEventAsync(slug);
                var format = Validate(request);
                if (request.Certificates is not { Count: 1 })
                {
                    await actionLimiter.CountExportAsync(caller, cancellationToken);
                }

                using var lease = request.Certificates is null
                    ? await limiter.AcquireAsync(caller, rows: 0, cancellationToken)
                    : null;
                PrintableTicket?[] labels =
                [
                    .. new PrintableTicket?[request.LabelsToSkip],
                    .. await ListAsync(slug, request, cancellationToken),
                ];
                var part = labels.Chunk(format.LabelsPerFile).ElementAtOrDefault(request.Part - 1);
                if (part is null || part[^1] is null)
                {
                    // The requested part does not exist, or all of its labels are blank.
                    throw new ProblemException(s_nothingToPrint);
                }

                var pdf = await renderer.RenderSheetsAsync(caller, badges, format, part, cancellationToken);
                return (pdf, format.CountFiles(labels.Length));
            }
        );

    private static string FormatAuditSubject(PrintBadgesRequest request) =>
        request.Certificates switch
        {
            null => $"part {request.Part}",
            [var certificate] => certificate.ToString(),
            var certificates => $"{certificates.Count} tickets",
        };

    private static LabelFormat Validate(PrintBadgesRequest request)
    {
        var format = LabelFormat.GetByName(request.Format);
        var isPartValid = request.Part is >= 1 and <= 100_000;
        if (!isPartValid || request.LabelsToSkip < 0 || request.LabelsToSkip >= format.LabelsPerSheet)
        {
            throw ProblemException.ForField(
                isPartValid ? "skip" : "part",
                Translatable(
                    "'part' must be between 1 and 100000, and 'skip' between 0 and {max}.",
                    format.LabelsPerSheet - 1
                )
            );
        }

        if (request.Certificates is { Count: > PrintBadgesRequest.MaxCertificates })
        {
            throw ProblemException.ForField(
                "certificateIds",
                Translatable(
                    "Select at most {max} tickets, or print all the badges of the event.",
                    PrintBadgesRequest.MaxCertificates
                )
            );
        }

        return format;
    }

    private async Task<PrintableTicket[]> ListAsync(
        string slug,
        PrintBadgesRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request.Certificates is not { } certificates)
        {
            var all = await ticketStore.ListCurrentAsync(slug, request.Since, time.GetUtcNow(), cancellationToken);
            return EventBadges.Sort(
                all.Where(ticket => request.Type is null || ticket.Certificate.Type == request.Type)
            );
        }

        var selected = new List<PrintableTicket>();
        foreach (var uuid in certificates.Distinct())
        {
            var ticket = await ticketStore.FindPrintableAsync(slug, uuid, cancellationToken);
            selected.Add(ticket ?? throw new ProblemException(TallyProblems.CertificateUnknown));
        }

        return selected is [{ Certificate.Erased: true }]
            ? throw new ProblemException(TallyProblems.CertificateErased)
            : EventBadges.Sort(selected);
    }

    private async Task<EventBadges> GetEventAsync(string slug) =>
        await renderer.FindEventAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
}
