namespace Actors.Api.Tallying;

/// <summary>Lets staff preview, test and save a campaign's ticket email without sending it to attendees.</summary>
internal sealed class TicketMessageService(
    IGrainFactory grains,
    TicketLookup tickets,
    TicketMail ticketMail,
    CodeMailStore mails,
    MailQueue queue,
    MailServerProvider mailServer,
    ActionLimiter actions,
    AuditTrail audit
)
{
    /// <summary>The limit is low, because a test can go to any address.</summary>
    private static readonly ActionLimit s_testLimit = ActionLimit.ForRequests("test-tickets", max: 10);

    public async Task<TicketMailPreview> PreviewAsync(Caller caller, string slug, TicketMessage message)
    {
        caller.EnsureScope(TallyScopes.Write, slug);
        var context = await GetContextAsync(slug);
        var template = message.ToTemplate(context, caller.BaseUrl);
        var ticket = context.CreateSample(ticketMail.GetLanguage(template), template.Site);
        var mail = ticketMail.CreateWithoutPdf("preview", template, new(new MailParty("camille@example.org"), [ticket]));
        return new TicketMailPreview(mail.Subject, mail.Text, MailLayout.GetStandaloneHtml(mail));
    }

    /// <summary>Saves the message for later emails, including those that are waiting and those to walk-ins.</summary>
    public Task<TicketMessage> SaveTicketMessageAsync(Caller caller, string slug, TicketMessage message) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, slug, async () =>
        {
            var template = message.ToTemplate(await GetContextAsync(slug), caller.BaseUrl);
            await grains.EnsureCampaignIsEditableAsync(slug);
            await mails.SaveTemplateAsync(template, CancellationToken.None);
            return message;
        });

    /// <summary>Queues an email with a sample ticket.</summary>
    public Task<MailCountResponse> SendTestTicketAsync(Caller caller, string slug, SendTestTicket request) =>
        audit.DoForCampaignAsync(caller, TallyScopes.Write, slug, slug, async () =>
        {
            var context = await GetContextAsync(slug);
            ProblemException.ThrowIfInvalid(request);
            var template = request.Message.ToTemplate(context, caller.BaseUrl, fieldPrefix: "message.");
            if (!MailAddresses.IsValid(request.To))
            {
                throw ProblemException.ForField("to", Translatable("The email address is not valid. Correct it."));
            }

            if (mailServer.Current.Host is null)
            {
                throw new ProblemException(CodeService.NoMailServer);
            }

            await actions.CountAsync(caller, s_testLimit, CancellationToken.None);
            var ticket = context.CreateSample(ticketMail.GetLanguage(template), template.Site);
            var id = $"{TallyingMailKinds.TestTicket.IdPrefix}{Guid.NewGuid():N}";
            var mail = ticketMail.Create(id, template, new(MailAddresses.Parse(request.To), [ticket]));
            await queue.EnqueueAsync(mail, CancellationToken.None);
            return new MailCountResponse(Count: 1, Emails: 1);
        });

    private async Task<TicketContext> GetContextAsync(string slug) =>
        await tickets.FindContextAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
}
