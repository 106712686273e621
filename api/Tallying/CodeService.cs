namespace Actors.Api.Tallying;

/// <summary>Distributes QR codes to attendees, as printable PDFs and by email.</summary>
internal sealed class CodeService(
    IGrainFactory grains,
    HolderStore holders,
    CodeMailStore mails,
    MailOptions server,
    BulkLimiter limiter,
    AuditTrail audit
)
{
    public static readonly Problem NoMailServer = new(
        "no_mail_server",
        409,
        "No mail server is set. Ask your administrator to set Mail:Host and Mail:From, or print the codes.",
        "Aucun serveur de messagerie n’est configuré. Demandez à votre administrateur de renseigner Mail:Host et Mail:From, ou imprimez les codes."
    );

    private static readonly Problem s_noCodes = new("no_codes", 404, "There is no valid code to print.");

    /// <summary>Counts the valid certificates created or changed since the given time.</summary>
    public async Task<int> CountAsync(
        Caller caller,
        string slug,
        DateTimeOffset? since,
        CancellationToken cancellationToken
    )
    {
        await FindCampaignAsync(caller, slug);
        return await holders.CountAsync(slug, since, cancellationToken);
    }

    /// <summary>
    /// Renders the codes of non-revoked certificates, sorted by name. Large campaigns are split into several PDFs.
    /// Returns the requested part and the total number of parts.
    /// </summary>
    public Task<(byte[] Pdf, int Parts)> PrintCodesAsync(
        Caller caller,
        string slug,
        PrintCodes order,
        CancellationToken cancellationToken
    ) => audit.DoAsync(caller, Scopes.TallyWrite, order.Certificate?.ToString() ?? $"part {order.Part}", async () =>
        {
            var campaign = await FindCampaignAsync(caller, slug);
            var format = LabelFormat.Named(order.Format);
            if (order.Part is < 1 or > 100_000 || order.Skip < 0 || order.Skip >= format.PerSheet)
            {
                throw new ProblemException(
                    Problem.Invalid,
                    $"'part' must be between 1 and 100000, and 'skip' between 0 and {format.PerSheet - 1}."
                );
            }

            using var lease = order.Certificate is null ? await limiter.EnterAsync(rows: 0, cancellationToken) : null;
            var people = order.Certificate is { } id
                ? [await FindHolderAsync(slug, id, cancellationToken)]
                : await holders.ListAsync(slug, order.Since, cancellationToken);
            Holder?[] labels =
            [
                .. new Holder?[order.Skip],
                .. people
                    .Where(holder => !holder.Revoked)
                    .OrderBy(holder => NameKey.Of(holder.Name), StringComparer.Ordinal)
                    .ThenBy(holder => holder.Id),
            ];
            var part = labels.Chunk(format.PerFile).ElementAtOrDefault(order.Part - 1);
            if (part is null || part[^1] is null)
            {
                // The part does not exist, or contains only skipped labels.
                throw new ProblemException(s_noCodes);
            }

            var pdf = await CodeSheets.WriteAsync(campaign.Name, format, part, cancellationToken);
            return (pdf, format.FilesFor(labels.Length));
        });

    public async Task<CodeMailing> GetMailingAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        var campaign = await FindCampaignAsync(caller, slug);
        var letter = await mails.FindLetterAsync(slug, cancellationToken);
        return new(
            campaign.Name,
            server.Host is not null,
            !server.Enabled,
            letter?.Subject,
            letter?.Text,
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
        await FindCampaignAsync(caller, slug);
        await audit.AddAccessAsync(caller, slug);
        return await mails.ListAsync(slug, query, failed, cancellationToken);
    }

    /// <summary>
    /// Queues an email for every attendee whose code has not been sent to their current address. The operation is
    /// idempotent and continues if the caller disconnects.
    /// </summary>
    public Task<MailsOrdered> SendCodesAsync(Caller caller, string slug, SendCodes order) =>
        audit.DoAsync(
            caller,
            Scopes.TallyWrite,
            slug,
            async () =>
            {
                await FindCampaignAsync(caller, slug);
                ProblemException.ThrowIfInvalid(order);
                RequireServer();
                await mails.SaveLetterAsync(new(slug, order.Subject, order.Text, caller.Site), CancellationToken.None);
                var people = await holders.ListAsync(slug, since: null, CancellationToken.None);
                return new MailsOrdered(
                    await mails.OrderAsync(
                        slug,
                        people,
                        order.RetryFailed ? [MailState.Failed] : [],
                        CancellationToken.None
                    )
                );
            },
            ordered => $"{ordered.Count} mails"
        );

    /// <summary>Cancels the pending emails. Their recipients are treated as not yet emailed.</summary>
    public Task<MailsOrdered> StopMailingAsync(Caller caller, string slug) =>
        audit.DoAsync(caller, Scopes.TallyWrite, slug, async () =>
        {
            await FindCampaignAsync(caller, slug);
            return new MailsOrdered(await mails.StopAsync(slug, CancellationToken.None));
        });

    /// <summary>Resends one attendee's code, unless an email to the same address is still pending.</summary>
    public Task<MailsOrdered> ResendCodeAsync(Caller caller, string slug, Guid uuid, ResendCode order) =>
        audit.DoAsync(caller, Scopes.TallyWrite, $"{uuid}", async () =>
        {
            await FindCampaignAsync(caller, slug);
            ProblemException.ThrowIfInvalid(order);
            RequireServer();
            var holder = await FindHolderAsync(slug, uuid, CancellationToken.None);
            holder = holder with
            {
                Metadata = Holder.Set(holder.Metadata, Attendee.EmailField, order.Email?.Trim() ?? holder.Email),
            };
            if (!MailAddresses.IsValid(holder.Email))
            {
                throw new ProblemException(Problem.Invalid, "The mail address is not valid. Correct it.")
                {
                    French = "L’adresse de courriel n’est pas valide. Corrigez-la.",
                };
            }

            if (await mails.FindLetterAsync(slug, CancellationToken.None) is null)
            {
                throw new ProblemException(Problem.Conflict, "Send the campaign's codes first.");
            }

            var saved = await grains
                .GetCertificateGrain(uuid)
                .SaveAsync(new(slug, holder.Data, holder.Metadata, holder.ValidityStart, holder.ValidityEnd));
            if (TallyProblems.Of(saved.Status) is { } problem)
            {
                throw new ProblemException(problem);
            }

            return new MailsOrdered(
                await mails.OrderAsync(slug, [holder], [MailState.Sent, MailState.Failed], CancellationToken.None)
            );
        });

    private void RequireServer()
    {
        if (server.Host is null)
        {
            throw new ProblemException(NoMailServer);
        }
    }

    private async Task<Holder> FindHolderAsync(string slug, Guid uuid, CancellationToken cancellationToken) =>
        await holders.FindAsync(slug, uuid, cancellationToken)
        ?? throw new ProblemException(TallyProblems.CertificateUnknown);

    private async Task<CampaignInfo> FindCampaignAsync(Caller caller, string slug)
    {
        caller.Needs(Scopes.TallyWrite);
        var campaign = Texts.IsSlug(slug) ? await grains.GetCampaignGrain(slug).GetAsync() : null;
        return campaign ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }
}

/// <summary>
/// Moves pending code emails into the mail queue in small batches, so that a large campaign does not delay other
/// email. It runs in every API process. The queue deduplicates by ID.
/// </summary>
internal sealed class CodeMailer(
    CodeMailStore mails,
    MailQueue queue,
    CertificateLinks links,
    MailOptions server,
    SkippedItems skipped,
    TimeProvider time,
    ILogger<CodeMailer> log
) : PeriodicService(TimeSpan.FromSeconds(1), time, log)
{
    private const int Window = 200;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (server is not { Host: not null, Enabled: true })
        {
            return;
        }

        var ordered = await mails.ListOrderedAsync(Window, cancellationToken);
        foreach (var mail in ordered)
        {
            try
            {
                await EnqueueAsync(mail, cancellationToken);
            }
            catch (Exception failure) when (Failures.IsBadItem(failure))
            {
                skipped.Add(nameof(CodeMailer), $"the email of ticket {new Masked(mail.Holder.Id)}", failure);
                var reason = $"The email could not be queued ({failure.GetType().Name}).";
                await mails.FailAsync(mail, reason, cancellationToken);
            }
        }

        await mails.FollowQueueAsync(ordered.Select(mail => mail.Holder.Id), cancellationToken);
    }

    private async Task EnqueueAsync(OrderedMail ordered, CancellationToken cancellationToken)
    {
        var (holder, queueId, address, letter) = ordered;
        var recipient = MailAddresses.Parse(address);
        var id = queueId.Split('>')[0];
        if (queueId != $"{id}>{recipient.Address.ToLowerInvariant()}")
        {
            // The pending email would never match its row in the mail queue and would stay pending forever.
            throw new FormatException("An earlier version encoded this address differently. Send the email again.");
        }

        var link = await links.OfAsync(new Caller("", "", [], Site: letter.Site), letter.Campaign, holder.Id);
        var text = $"{Fill(letter.Text)}\n\n{holder.Name}\n{holder.Code}\n{link.QrCodeUrl}&label=1\n";
        var mail = new OutgoingMail(id, [recipient], Fill(letter.Subject), text)
        {
            Attachments = [new("code.png", "image/png", QrImage.ToPng(holder.QrText, holder.Code))],
        };
        await queue.EnqueueAsync(mail, cancellationToken);

        string Fill(string template) =>
            template
                .Replace("{name}", holder.Name, StringComparison.Ordinal)
                .Replace("{nom}", holder.Name, StringComparison.Ordinal);
    }
}
