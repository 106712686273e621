namespace Actors.Api.Tallying;

/// <summary>Hands codes to their holders, on paper and by mail.</summary>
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

    /// <summary>How many valid codes were made or changed since a time.</summary>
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

    /// <summary>A PDF of the codes that are not revoked, in the order of the names, and how many such files all of them fill.</summary>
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
                    $"'part' is not 1 to 100000, or 'skip' is not 0 to {format.PerSheet - 1}."
                );
            }

            using var turn = order.Certificate is null ? await limiter.EnterAsync(rows: 0, cancellationToken) : null;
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
            return labels.Chunk(format.PerFile).ElementAtOrDefault(order.Part - 1) is [.., not null] part
                ? (
                    await CodeSheets.WriteAsync(campaign.Name, format, part, cancellationToken),
                    format.FilesFor(labels.Length)
                )
                : throw new ProblemException(s_noCodes);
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

    /// <summary>Orders a mail for everybody whose address has had none. It goes on when the caller leaves, and can be repeated.</summary>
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

    /// <summary>Takes back the mails that wait; their people count as not written to.</summary>
    public Task<MailsOrdered> StopMailingAsync(Caller caller, string slug) =>
        audit.DoAsync(caller, Scopes.TallyWrite, slug, async () =>
        {
            await FindCampaignAsync(caller, slug);
            return new MailsOrdered(await mails.StopAsync(slug, CancellationToken.None));
        });

    /// <summary>Writes to one person again, unless a mail to the same address is still under way.</summary>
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

            _ = await mails.FindLetterAsync(slug, CancellationToken.None)
                ?? throw new ProblemException(Problem.Conflict, "Send the campaign's codes first.");
            var saved = await grains
                .GetCertificateGrain(uuid)
                .SaveAsync(new(slug, holder.Data, holder.Metadata, holder.ValidityStart, holder.ValidityEnd));
            return TallyProblems.Of(saved.Status) is { } problem
                ? throw new ProblemException(problem)
                : new MailsOrdered(
                    await mails.OrderAsync(slug, [holder], [MailState.Sent, MailState.Failed], CancellationToken.None)
                );
        });

    private void RequireServer() => _ = server.Host ?? throw new ProblemException(NoMailServer);

    private async Task<Holder> FindHolderAsync(string slug, Guid uuid, CancellationToken cancellationToken) =>
        await holders.FindAsync(slug, uuid, cancellationToken)
        ?? throw new ProblemException(TallyProblems.CertificateUnknown);

    private async Task<CampaignInfo> FindCampaignAsync(Caller caller, string slug)
    {
        caller.Needs(Scopes.TallyWrite);
        return (Texts.IsSlug(slug) ? await grains.GetCampaignGrain(slug).GetAsync() : null)
            ?? throw new ProblemException(TallyProblems.CampaignUnknown);
    }
}

/// <summary>
/// Moves ordered mails into the mail queue, some at a time, so that other mail does not wait behind a whole campaign.
/// Every api process does so; the queue takes each id once.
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
            // The order would never find its row in the mail queue, and would wait forever.
            throw new FormatException("An earlier version encoded this address differently. Send the email again.");
        }

        var link = await links.OfAsync(new Caller("", "", [], Site: letter.Site), letter.Campaign, holder.Id);
        var text = $"{Fill(letter.Text)}\n\n{holder.Name}\n{holder.Code}\n{link.QrCodeUrl}&label=1\n";
        var mail = new OutgoingMail(id, [recipient], Fill(letter.Subject), text)
        {
            Attachments = [new("code.png", "image/png", QrImage.ToPng(holder.QrText, holder.Code))],
        };
        await queue.EnqueueAsync(mail, cancellationToken);

        string Fill(string words) =>
            words
                .Replace("{name}", holder.Name, StringComparison.Ordinal)
                .Replace("{nom}", holder.Name, StringComparison.Ordinal);
    }
}
