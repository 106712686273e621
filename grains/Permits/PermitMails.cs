namespace Actors.Permits;

/// <summary>
/// Queues the emails of the permit back office. Each email has a deterministic id, so the mail queue deduplicates
/// retries. An email is stored durably when the call returns.
/// </summary>
internal interface IPermitMails
{
    /// <summary>Notifies the applicant of a problem with the permit, with the instructors in copy.</summary>
    /// <returns>False if the alert is not one that is emailed, or there is no valid recipient.</returns>
    ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken);

    /// <summary>Sends a monthly report as an Excel attachment.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken);

    /// <summary>Sends the weekly dashboard.</summary>
    /// <returns>False when no recipient is set.</returns>
    ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken);
}

/// <inheritdoc cref="IPermitMails"/>
internal sealed class PermitMails(MailQueue mails, MailTemplates templates, IOptions<PermitOptions> options)
    : IPermitMails
{
    private const int MaxRecipients = 50;
    private const string ReportTemplate = "monthly-report";
    private const string DashboardTemplate = "dashboard";

    /// <summary>The mail templates, each with example values for previews.</summary>
    public static IReadOnlyList<TemplateKind> Kinds { get; } =
    [
        .. AlertLifecycle.MailedCodes.Select(code => new TemplateKind(GetTemplateName(code), () =>
            PermitMailValues.From(PermitMailExamples.CreateDossier(code))
        )),
        new(ReportTemplate, static () => PermitMailValues.From(PermitMailExamples.Report)),
        new(DashboardTemplate, static () => PermitMailValues.From(PermitMailExamples.Dashboard)),
    ];

    public async ValueTask<bool> SendAlertAsync(Dossier dossier, PermitAlert alert, CancellationToken cancellationToken)
    {
        if (!AlertLifecycle.MailedCodes.Contains(alert.Code))
        {
            return false;
        }

        var applicant = ParseRecipients([dossier.Email]);
        var instructors = ParseRecipients(dossier.Instructors);

        // If the applicant has no valid address, the instructors become the main recipients.
        var (to, copies) = applicant.IsEmpty ? (instructors, applicant) : (applicant, instructors);
        var id = $"permit-alert-{dossier.Key}-{(int)alert.Code}-{alert.OpenedAt.ToUnixTimeMilliseconds()}";
        return await SendAsync(
            id,
            to,
            GetTemplateName(alert.Code),
            PermitMailValues.From(dossier),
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

        using var workbook = new MemoryStream();
        await ReportSheet.WriteAsync(report, workbook, cancellationToken);
        var attachment = new MailAttachment(
            ReportSheet.GetFileName(report.Report),
            Workbook.ContentType,
            workbook.ToArray()
        );
        var id = $"permit-report-{report.Report.Group.Id}-{report.Report.Month:yyyy-MM}-{report.Revision}";
        var values = PermitMailValues.From(report.Report);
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
            PermitMailValues.From(dashboard),
            static mail => mail,
            cancellationToken
        );
    }

    private static string GetTemplateName(AlertCode code) => $"alert-{(int)code}";

    /// <summary>
    /// Parses and deduplicates addresses. They are unvalidated user input, so invalid ones are dropped rather than
    /// failing the email for all recipients.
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

        var content = templates.Render(template, values);
        await mails.EnqueueAsync(
            complete(new OutgoingMail(id, to, content.Subject, content.Text) { Html = content.Html }),
            cancellationToken
        );
        return true;
    }
}

/// <summary>Builds the variables that the permit mail templates can use.</summary>
internal static class PermitMailValues
{
    /// <summary>
    /// The number of days after its start date from which a permit that is too long should be renewed.
    /// </summary>
    private const int RenewalDays = 330;

    public static Dictionary<string, object> From(Dossier dossier) =>
        new()
        {
            ["dossier"] = dossier.Key[(dossier.Key.LastIndexOf('-') + 1)..],
            ["department"] = dossier.Group.Id,
            ["department_name"] = dossier.Group.Label,
            ["starts"] = FormatDate(dossier.Starts),
            ["ends"] = FormatDate(dossier.Ends),
            ["renewable_from"] = FormatDate(dossier.Starts?.AddDays(RenewalDays)),
        };

    public static Dictionary<string, object> From(MonthlyReport report) =>
        new()
        {
            ["department"] = report.Group.Id,
            ["department_name"] = report.Group.Label,
            ["month"] = $"{FrenchDates.Month(report.Month.Month)} {report.Month.Year}",
            ["accepted"] = report.AcceptedLong.Keys.Length + report.AcceptedShort.Keys.Length,
            ["refused"] = report.Refused.Keys.Length,
            ["filed"] = report.Filed.Keys.Length,
        };

    public static Dictionary<string, object> From(Dashboard dashboard) =>
        new()
        {
            ["from"] = FormatDate(dashboard.From),
            ["to"] = FormatDate(dashboard.To),
            ["groups"] = dashboard.Groups.Select(From).ToArray(),
        };

    private static Dictionary<string, object> From(GroupDashboard group) =>
        new()
        {
            ["id"] = group.Group.Id,
            ["name"] = group.Group.Label,
            ["initiated"] = group.Initiated,
            ["received"] = group.Received,
            ["decided"] = group.Decided,
            ["median_days"] = FormatDays(group.MedianDays),
            ["ninetieth_days"] = FormatDays(group.NinetiethDays),
            ["open_alerts"] = group.OpenAlerts,
        };

    private static string FormatDate(DateOnly? day) =>
        day?.ToString("dd'/'MM'/'yyyy", CultureInfo.InvariantCulture) ?? "";

    private static string FormatDays(double? days) =>
        days?.ToString("0.#", CultureInfo.InvariantCulture).Replace('.', ',') ?? "–";
}

/// <summary>Example data for mail previews.</summary>
internal static class PermitMailExamples
{
    private static readonly DossierGroup s_paris = new("75", "75 - Paris");
    private static readonly DateOnly s_first = new(2026, 3, 1);

    public static MonthlyReport Report { get; } = new(s_paris, s_first, Count(174), Count(83), Count(12), Count(9));

    public static Dashboard Dashboard { get; } =
        new(
            s_first,
            s_first.AddDays(6),
            [
                new(s_paris, 41, 28, 63, 4.5, 11, 7),
                new(new DossierGroup("2A", "2A - Corse-du-Sud"), 1, 0, 0, MedianDays: null, NinetiethDays: null, 0),
            ]
        );

    /// <summary>Creates a dossier that triggers the given alert.</summary>
    public static Dossier CreateDossier(AlertCode code) =>
        new()
        {
            Key = "1234-567890",
            Group = s_paris,
            State = DossierState.Closed,
            Starts = code is AlertCode.StartMissing ? null : s_first,
            Ends = code switch
            {
                AlertCode.EndMissing => null,
                AlertCode.EndBeforeStart => s_first.AddMonths(-1),
                _ => s_first.AddMonths(14),
            },
        };

    private static ReportCount Count(int dossiers) =>
        new([.. Enumerable.Range(567_001, dossiers).Select(number => $"1234-{number}")], []);
}
