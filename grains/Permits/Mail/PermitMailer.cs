using Actors.Spreadsheets;

namespace Actors.Permits;

/// <inheritdoc cref="IPermitMailer"/>
internal sealed class PermitMailer(
    MailQueue mails,
    MailTemplates templates,
    DossierSourceStore source,
    DossierLinkProvider linkProvider,
    IOptions<PermitOptions> options,
    OrganisationProvider organisation
) : IPermitMailer
{
    private const int MaxRecipients = 50;
    private const string ReportTemplate = "monthly-report";
    private const string DashboardTemplate = "dashboard";

    /// <summary>The mail templates, each with example values for previews.</summary>
    public static IReadOnlyList<TemplateKind> TemplateKinds { get; } =
    [
        .. AlertLifecycle.EmailedAlertCodes.Select(code => new TemplateKind(GetTemplateName(code), language =>
            PermitMailValues.From(PermitMailExamples.CreateDossier(code), language)
        )),
        new(ReportTemplate, static language => PermitMailValues.From(PermitMailExamples.Report, language)),
        new(DashboardTemplate, static language => PermitMailValues.From(PermitMailExamples.Dashboard, language)),
    ];

    private Language MailLanguage => organisation.Current.DefaultLanguage;

    /// <summary>Returns the start of the IDs of the emails about an alert.</summary>
    public static string GetAlertMailIdPrefix(string key, AlertCode code) => $"permit-alert-{key}-{(int)code}-";

    /// <summary>Returns the start of the IDs of the emails with any revision of a report.</summary>
    public static string GetReportMailIdPrefix(MonthlyReport report) =>
        $"permit-report-{report.Group.Id}-{report.Month:yyyy-MM}-";

    public async ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken)
    {
        if (!AlertLifecycle.EmailedAlertCodes.Contains(alert.Code))
        {
            return false;
        }

        var applicant = ParseRecipients([dossier.Email]);
        var instructors = ParseRecipients(dossier.Instructors);

        // If the applicant has no valid address, the instructors become the main recipients.
        var (to, copies) = applicant.IsEmpty ? (instructors, applicant) : (applicant, instructors);
        var id = $"{GetAlertMailIdPrefix(dossier.Key, alert.Code)}{alert.OpenedAt.ToUnixTimeMilliseconds()}";
        return await SendAsync(
            id,
            to,
            GetTemplateName(alert.Code),
            PermitMailValues.From(dossier, MailLanguage),
            mail => mail with { Cc = copies },
            cancellationToken
        );
    }

    public async ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken)
    {
        var recipients = ParseRecipients(MailAddresses.Split(options.Value.ReportRecipient));
        if (recipients.IsEmpty)
        {
            return false;
        }

        var links = await linkProvider.GetAsync(cancellationToken);
        using var workbook = new MemoryStream();
        await ReportWorkbook.WriteAsync(report, links, MailLanguage, workbook, cancellationToken);
        var attachment = new MailAttachment(
            ReportWorkbook.GetFileName(report.Report),
            Workbook.ContentType,
            workbook.ToArray()
        );
        var id = $"{GetReportMailIdPrefix(report.Report)}{report.Revision}";
        var values = PermitMailValues.From(report.Report, MailLanguage);
        return await SendAsync(
            id,
            recipients,
            ReportTemplate,
            values,
            mail => mail with { Attachments = [attachment] },
            cancellationToken
        );
    }

    public ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken)
    {
        var id = $"permit-dashboard-{dashboard.From:yyyy-MM-dd}-{dashboard.To:yyyy-MM-dd}";
        var recipients = ParseRecipients(MailAddresses.Split(options.Value.DashboardTo));
        return SendAsync(
            id,
            recipients,
            DashboardTemplate,
            PermitMailValues.From(dashboard, MailLanguage),
            static mail => mail,
            cancellationToken
        );
    }

    private static string GetTemplateName(AlertCode code) => $"alert-{(int)code}";

    /// <summary>
    /// Parses email addresses and removes duplicates. Invalid addresses are dropped, so that a typo in one address does
    /// not block the email for the other recipients.
    /// </summary>
    private static ImmutableArray<MailParty> ParseRecipients(IEnumerable<string?> addresses) =>
        [
            .. addresses
                .OfType<string>()
                .Select(address => address.Trim())
                .Where(MailAddresses.IsValid)
                .Select(MailAddresses.Parse)
                .DistinctBy(party => party.Address, StringComparer.OrdinalIgnoreCase)
                .Take(MaxRecipients),
        ];

    private async ValueTask<bool> SendAsync(
        string id,
        ImmutableArray<MailParty> to,
        string template,
        Dictionary<string, object> values,
        Func<OutgoingMail, OutgoingMail> complete,
        CancellationToken cancellationToken
    )
    {
        if (to.IsEmpty)
        {
            return false;
        }

        var mapping = await source.ReadMappingAsync(cancellationToken);

        // The mapping describes the source's procedure, to which manual permits do not belong.
        var isManual = Equals(values.GetValueOrDefault("department"), ManualPermits.Group.Id);
        var content = templates.Render(template, values, MailLanguage, !isManual && mapping.IsForWorkPermits());
        await mails.EnqueueAsync(
            complete(
                new OutgoingMail(id, to, content.Subject, content.Text)
                {
                    Html = content.Html,
                    Mailing = $"permits/{template}",
                }
            ),
            cancellationToken
        );
        return true;
    }
}
