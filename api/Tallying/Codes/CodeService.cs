namespace Actors.Api.Tallying;

/// <summary>Distributes QR codes to attendees, as printable PDFs and by email.</summary>
internal sealed class CodeService(
    IGrainFactory grains,
    HolderStore holders,
    CodeMailStore mails,
    EntryRulesService entryRules,
    MailOptions mailOptions,
    BulkLimiter limiter,
    ActionLimiter actions,
    AuditTrail audit
)
{
    public static readonly Problem NoMailServer = new(
        "no_mail_server",
        409,
        Translatable(
            "No mail server is set up. Ask your administrator to set Mail:Host and Mail:From, or print the tickets."
        )
    );

    private static readonly Problem s_nothingToPrint = new(
        "no_codes",
        404,
        Translatable("There are no valid tickets to print.")
    );

    /// <summary>
    /// Counts a campaign's unrevoked certificates. If <paramref name="since"/> is set, counts only those created or
    /// changed since then.
    /// </summary>
    public async Task<int> CountCertificatesAsync(
        Caller caller,
        string slug,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    )
    {
        await AuthorizeAndGetCampaignAsync(caller, slug);
        return await holders.CountAsync(slug, since, cancellationToken);
    }

    /// <summary>
    /// Renders the QR codes of unrevoked certificates as a PDF, sorted by name. A large campaign is split into several
    /// PDFs, called parts. Returns the requested part and the total number of parts.
    /// </summary>
    public Task<(byte[] Pdf, int Parts)> PrintCodesAsync(
        Caller caller,
        string slug,
        PrintCodesRequest request,
        CancellationToken cancellationToken
    ) => audit.DoForCampaignAsync(caller, Scopes.TallyWrite, slug, FormatAuditSubject(request), async () =>
        {
            var campaign = await AuthorizeAndGetCampaignAsync(caller, slug);
            var format = LabelFormat.GetByName(request.Format);
            if (
                request.Part is < 1 or > 100_000
                || request.LabelsToSkip < 0
                || request.LabelsToSkip >= format.LabelsPerSheet
            )
            {
                throw new ProblemException(
                    Problem.Invalid,
                    Translatable(
                        "'part' must be between 1 and 100000, and 'skip' between 0 and {max}.",
                        format.LabelsPerSheet - 1
                    )
                );
            }

            if (request.Certificate is null)
            {
                await actions.CountExportAsync(caller, cancellationToken);
            }

            using var lease = request.Certificate is null
                ? await limiter.AcquireAsync(rows: 0, cancellationToken)
                : null;
            var people = request.Certificate is { } id
                ? [await GetHolderAsync(slug, id, cancellationToken)]
                : await holders.ListAsync(slug, request.Since, cancellationToken);
            var rules = await entryRules.FindRulesAsync(slug);
            Holder?[] labels =
            [
                .. new Holder?[request.LabelsToSkip],
                .. people
                    .Where(holder => !holder.Revoked && !holder.Erased)
                    .OrderBy(holder => NameKey.From(holder.Name), StringComparer.Ordinal)
                    .ThenBy(holder => holder.Id)
                    .Select(holder => WithCurrentCategory(holder, rules)),
            ];
            var part = labels.Chunk(format.LabelsPerFile).ElementAtOrDefault(request.Part - 1);
            if (part is null || part[^1] is null)
            {
                // The requested part does not exist, or all of its labels are blank.
                throw new ProblemException(s_nothingToPrint);
            }

            var pdf = await QrLabelPdf.WriteAsync(campaign.Name, format, part, cancellationToken);
            return (pdf, format.CountFiles(labels.Length));
        });

    public async Task<CodeMailing> GetMailingAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var campaign = await AuthorizeAndGetCampaignAsync(caller, slug);
        var template = await mails.FindTemplateAsync(slug, cancellationToken);
        return new(
            campaign.Name,
            mailOptions.Host is not null,
            !mailOptions.Enabled,
            template?.Subject,
            template?.Text,
            await mails.CountAsync(slug, cancellationToken)
        );
    }

    public async Task<ListPage<CodeMail>> ListMailsAsync(
        Caller caller,
        string slug,
        ListQuery query,
        bool failed,
        CancellationToken cancellationToken
    )
    {
        await AuthorizeAndGetCampaignAsync(caller, slug);
        await audit.AddAccessAsync(caller, slug);
        return await mails.ListAsync(slug, query, failed, cancellationToken);
    }

    /// <summary>
    /// Queues an email for every attendee whose QR code has not been sent to their current address. The operation is
    /// idempotent and continues if the caller disconnects.
    /// </summary>
    public Task<MailCountResponse> SendCodesAsync(Caller caller, string slug, SendCodes request) =>
        audit.DoForCampaignAsync(
            caller,
            Scopes.TallyWrite,
            slug,
            slug,
            async () =>
            {
                await AuthorizeAndGetCampaignAsync(caller, slug);
                ProblemException.ThrowIfInvalid(request);
                RequireMailServer();
                await grains.EnsureCampaignIsEditableAsync(slug);
                await actions.CountMailingAsync(caller, CancellationToken.None);
                await mails.SaveTemplateAsync(
                    new(slug, request.Subject, request.Text, caller.BaseUrl),
                    CancellationToken.None
                );
                var people = await holders.ListAsync(slug, since: null, CancellationToken.None);
                return new MailCountResponse(
                    await mails.RequestEmailsAsync(
                        slug,
                        people,
                        request.RetryFailed ? [MailState.Failed] : [],
                        CancellationToken.None
                    )
                );
            },
            ordered => $"{ordered.Count} mails"
        );

    /// <summary>
    /// Cancels the QR code emails that have not been sent yet. The next <see cref="SendCodesAsync"/> call queues them
    /// again.
    /// </summary>
    public Task<MailCountResponse> StopMailingAsync(Caller caller, string slug) =>
        audit.DoForCampaignAsync(caller, Scopes.TallyWrite, slug, slug, async () =>
        {
            await AuthorizeAndGetCampaignAsync(caller, slug);
            return new MailCountResponse(await mails.CancelPendingAsync(slug, CancellationToken.None));
        });

    /// <summary>Resends one attendee's QR code, unless an email to the same address is still pending.</summary>
    public Task<MailCountResponse> ResendCodeAsync(Caller caller, string slug, Guid uuid, ResendCode request) =>
        audit.DoForCampaignAsync(caller, Scopes.TallyWrite, slug, $"{uuid}", async () =>
        {
            await AuthorizeAndGetCampaignAsync(caller, slug);
            ProblemException.ThrowIfInvalid(request);
            RequireMailServer();
            await grains.EnsureCampaignIsEditableAsync(slug);
            await actions.CountMailingAsync(caller, CancellationToken.None);
            var holder = await GetHolderAsync(slug, uuid, CancellationToken.None);
            var expected = holder.Content;
            holder = holder with
            {
                Metadata = Holder.SetField(holder.Metadata, Attendee.EmailField, request.Email?.Trim() ?? holder.Email),
            };
            if (!MailAddresses.IsValid(holder.Email))
            {
                throw new ProblemException(
                    Problem.Invalid,
                    Translatable("The email address is not valid. Correct it.")
                );
            }

            if (await mails.FindTemplateAsync(slug, CancellationToken.None) is null)
            {
                throw new ProblemException(Problem.Conflict, Translatable("Send the event's tickets first."));
            }

            var saved = await grains
                .GetCertificateGrain(uuid)
                .SaveAsync(new(slug, holder.Data, holder.Metadata, holder.ValidityStart, holder.ValidityEnd, expected));
            if (TallyProblems.FromOutcome(saved) is { } problem)
            {
                throw new ProblemException(problem);
            }

            return new MailCountResponse(
                await mails.RequestEmailsAsync(
                    slug,
                    [holder],
                    [MailState.Sent, MailState.Failed],
                    CancellationToken.None
                )
            );
        });

    private static string FormatAuditSubject(PrintCodesRequest request) =>
        request.Certificate?.ToString() ?? $"part {request.Part}";

    private void RequireMailServer()
    {
        if (mailOptions.Host is null)
        {
            throw new ProblemException(NoMailServer);
        }
    }

    private async Task<Holder> GetHolderAsync(string slug, Guid uuid, CancellationToken cancellationToken) =>
        await holders.FindAsync(slug, uuid, cancellationToken) switch
        {
            null => throw new ProblemException(TallyProblems.CertificateUnknown),
            { Erased: true } => throw new ProblemException(TallyProblems.CertificateErased),
            var holder => holder,
        };

    private async Task<CampaignInfo> AuthorizeAndGetCampaignAsync(Caller caller, string slug)
    {
        caller.EnsureScope(Scopes.TallyWrite, slug);
        var campaign = TextRules.IsSlug(slug) ? await grains.GetCampaignGrain(slug).GetAsync() : null;
        return campaign ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }

    /// <summary>
    /// Makes a badge show the ticket type, unless the attendee has a category of its own. A category that names another
    /// ticket type is out of date, because an upgrade does not change the data in the QR code.
    /// </summary>
    private static Holder WithCurrentCategory(Holder holder, EntryRules? rules)
    {
        if (rules?.FindType(holder.Type) is not { } type)
        {
            return holder;
        }

        var hasOwnCategory = holder.Category.Length > 0 && RuleIds.FindType(rules, holder.Category) is null;
        return hasOwnCategory
            ? holder
            : holder with
            {
                Data = Holder.SetField(holder.Data, Holder.CategoryField, type.Name ?? type.Id),
            };
    }
}
