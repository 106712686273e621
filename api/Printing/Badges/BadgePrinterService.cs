namespace Actors.Api.Printing;

/// <summary>Pairs readers with terminals, and prints single badges on request.</summary>
/// <remarks>
/// Only staff who manage terminals can pair one. An event's own staff then learn its name and whether it can print,
/// and can send it the badges of that event, but nothing else.
/// </remarks>
internal sealed class BadgePrinterService(
    BadgeRequestQueue queue,
    IGrainFactory grains,
    BadgePairingStore pairings,
    BadgeJobStore jobs,
    ReaderService readers,
    AttendanceStore attendees,
    TerminalNames names,
    OrganisationProvider organisation,
    StaffActions staffActions,
    CampaignActions actions,
    AuditTrail audit
)
{
    /// <summary>Lists the campaign's paired readers. The list is empty while the Printing module is off.</summary>
    public async Task<IReadOnlyList<BadgePrinter>> ListBadgePrintersAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk | Needs.Exists);
        if (!organisation.Current.IsEnabled(PrintingGrainModule.Product))
        {
            return [];
        }

        var printers = new List<BadgePrinter>();
        foreach (var pairing in await pairings.ListAsync(slug, cancellationToken))
        {
            printers.Add(await DescribeAsync(pairing, cancellationToken));
        }

        return printers;
    }

    /// <summary>Returns a reader's badge printer. A reader has none while the Printing module is off.</summary>
    public async Task<BadgePrinter> GetBadgePrinterAsync(
        Caller caller,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.OrDesk);
        var reader = await GetReaderUuidAsync(slug, readerId);
        var pairing = await pairings.FindAsync(reader, cancellationToken);
        if (pairing is null || !organisation.Current.IsEnabled(PrintingGrainModule.Product))
        {
            throw new ProblemException(Problem.NotFound, BadgeProblems.NotPaired.Title);
        }

        return await DescribeAsync(pairing, cancellationToken);
    }

    /// <summary>Makes a reader's check-ins print badges at a terminal, from now on.</summary>
    /// <param name="readerId">The reader's public ID or its UUID.</param>
    public Task<(BadgePrinter Printer, bool IsNew)> PairBadgePrinterAsync(
        Caller caller,
        string slug,
        string readerId,
        PairBadgePrinterRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.ChangeBadgePrinter,
            slug,
            Needs.Write | Needs.LateCheck,
            async access =>
            {
                staffActions.Authorize(caller, PrintScopes.TerminalService);
                EnsurePrintingIsOn();
                await access.RequireAsync(Needs.Editable);
                var reader = await GetReaderUuidAsync(slug, readerId);
                var terminals = await names.LoadAllAsync(cancellationToken);
                if (!terminals.ContainsKey(request.TerminalId))
                {
                    throw ProblemException.ForField(
                        "terminalId",
                        Translatable("This print terminal does not exist. Check the list of terminals.")
                    );
                }

                if (SampleIds.IsSample(slug) != SampleIds.IsSample(request.TerminalId))
                {
                    throw ProblemException.ForField(
                        "terminalId",
                        Translatable("The sample event and the sample terminal work only with each other.")
                    );
                }

                var pairing = new BadgePairing(reader, slug, request.TerminalId, ParseFormat(request.Format));
                var isNew = await pairings.FindAsync(reader, cancellationToken) is null;
                await pairings.SaveAsync(pairing, cancellationToken);
                queue.WakeDispatcher();
                await grains.GetReaderGrain(reader).OnConfigurationChangedAsync();
                return (Printer: await DescribeAsync(pairing, cancellationToken), IsNew: isNew);
            },
            paired =>
                $"{slug} "
                + TallyAuditWords.Reader
                + $" {paired.Printer.ReaderId} "
                + PrintAuditWords.Terminal
                + $" {paired.Printer.TerminalId} {paired.Printer.TerminalName}"
        );

    /// <summary>Stops a reader's check-ins from printing badges, and returns the reader's public ID.</summary>
    public Task<Guid> UnpairBadgePrinterAsync(
        Caller caller,
        string slug,
        string readerId,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.UnpairBadgePrinter,
            slug,
            Needs.Write | Needs.AnyState,
            async _ =>
            {
                var reader = await GetReaderUuidAsync(slug, readerId);
                await pairings.DeleteAsync(reader, cancellationToken);
                await grains.GetReaderGrain(reader).OnConfigurationChangedAsync();
                return ReaderRules.GetPublicId(reader);
            },
            id => $"{slug} " + TallyAuditWords.Reader + $" {id}"
        );

    /// <summary>Prints an attendee's badge for staff. A later check-in of that attendee prints no other.</summary>
    public Task<QueuedBadge> PrintBadgeAsync(
        Caller caller,
        string slug,
        string certificateId,
        PrintBadgeRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PrintAudit.PrintBadge,
            slug,
            Needs.Write | Needs.OrDesk | Needs.AnyState,
            certificateId,
            async access =>
            {
                EnsurePrintingIsOn();
                await access.RequireAsync(Needs.Exists);
                var certificate = await GetValidTicketAsync(slug, certificateId, cancellationToken);
                var pairing = await ChoosePairingAsync(slug, request.TerminalId, cancellationToken);
                var requestId = request.RequestId ?? Guid.NewGuid();
                return await queue.AddAsync(caller, pairing, certificate, requestId, cancellationToken);
            }
        );

    /// <summary>Prints the badge of a checked-in attendee at the reader's terminal.</summary>
    /// <param name="caller">The reader, as the audit log shows it.</param>
    public async Task<QueuedBadge> ReprintBadgeAsync(
        Caller caller,
        ReaderInfo reader,
        ReprintBadgeRequest request,
        CancellationToken cancellationToken
    )
    {
        EnsurePrintingIsOn();
        var pairing = await pairings.FindAsync(reader.Id, cancellationToken)
            ?? throw new ProblemException(BadgeProblems.NotPaired);

        // A replaced ticket is refused here. Otherwise, its finder would get a badge with the new QR code.
        if (!await jobs.IsCheckedInAsync(reader.Campaign, request.Certificate, cancellationToken))
        {
            throw new ProblemException(BadgeProblems.NotCheckedIn);
        }

        var queued = await queue.AddAsync(caller, pairing, request.Certificate, request.RequestId, cancellationToken);
        await audit.AddAccessAsync(
            caller,
            PrintAudit.PrintBadge,
            TallyAuditSubjects.Campaign(reader.Campaign),
            $"badge {request.Certificate}"
        );
        return queued;
    }

    private static string ParseFormat(string? format)
    {
        var known = LabelFormat.SingleFormats;
        if (format is not null && !known.Contains(format, StringComparer.Ordinal))
        {
            throw ProblemException.ForField(
                "format",
                Translatable("'format' must be one of: {values}.", string.Join(", ", known))
            );
        }

        return format ?? known[0];
    }

    private void EnsurePrintingIsOn()
    {
        if (!organisation.Current.IsEnabled(PrintingGrainModule.Product))
        {
            throw new ProblemException(BadgeProblems.PrintingOff);
        }
    }

    private async Task<Guid> GetReaderUuidAsync(string slug, string readerId) =>
        await readers.FindUuidAsync(slug, readerId) ?? throw new ProblemException(TallyProblems.ReaderUnknown);

    /// <summary>Refuses a replaced ticket too. Otherwise, its finder would get a badge with the new QR code.</summary>
    private async Task<Guid> GetValidTicketAsync(string slug, string certificateId, CancellationToken cancellationToken)
    {
        if (
            !Uuids.TryParse(certificateId, out var id)
            || await attendees.FindAsync(slug, [id], cancellationToken) is not [var found]
        )
        {
            throw new ProblemException(TallyProblems.CertificateUnknown);
        }

        if (found.Certificate.Id != id || found.Certificate.Revoked || found.Certificate.Erased)
        {
            throw new ProblemException(Problem.Conflict, Translatable("This ticket is no longer valid."));
        }

        return found.Certificate.Blocked ? throw new ProblemException(TallyProblems.CertificateBlocked) : id;
    }

    private async Task<BadgePairing> ChoosePairingAsync(
        string slug,
        string? terminal,
        CancellationToken cancellationToken
    )
    {
        var candidates = (await pairings.ListAsync(slug, cancellationToken))
            .Where(pairing => terminal is null || pairing.Terminal == terminal)
            .DistinctBy(pairing => pairing.Terminal)
            .ToList();
        return candidates switch
        {
            [] => throw new ProblemException(BadgeProblems.NotPaired),
            [var only] => only,
            _ => throw ProblemException.ForField(
                "terminalId",
                Translatable("This event has several badge printers. Choose one with 'terminalId'.")
            ),
        };
    }

    private async Task<BadgePrinter> DescribeAsync(BadgePairing pairing, CancellationToken cancellationToken) =>
        new(
            ReaderRules.GetPublicId(pairing.Reader),
            pairing.Terminal,
            await names.FindAsync(pairing.Terminal, cancellationToken) ?? "",
            pairing.Format,
            await queue.GetStatusAsync(pairing.Terminal)
        );
}
