using System.Net.Sockets;
using Actors.Organisations;
using static Actors.Permits.Tests.Rules.PermitExamples;

namespace Actors.Permits.Tests.Rules;

/// <summary>Tests the permit mails as a real SMTP server receives them.</summary>
public sealed class PermitMailsTests : IDisposable
{
    private readonly string _caCertificatePath = Path.GetTempFileName();
    private readonly TestClock _time = new();
    private readonly PermitOptions _options = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private static Dossier AcceptedDossier { get; } =
        new()
        {
            Key = "1234-567890",
            Group = ParisDepartment,
            State = DossierState.Closed,
            Email = "ada@example.org",
            Instructors = ["agent@direccte.gouv.fr"],
            Starts = new DateOnly(2026, 3, 1),
            Ends = new DateOnly(2027, 4, 1),
        };

    private TestOutbox Outbox => field ??= new(_time);

    [Fact]
    public async Task SendAlert_ForAnOverlongPermit_MailsApplicantAndInstructors()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);

        Assert.True(await Mails.SendAlertAsync(AcceptedDossier, CreateAlert(code: AlertCode.TooLong), Cancellation));
        Assert.Equal(2, await SendDueMailsAsync(server));

        var mails = new[] { await server.WaitForNextMailAsync(), await server.WaitForNextMailAsync() };
        Assert.Equal(
            ["ada@example.org", "agent@direccte.gouv.fr"],
            mails.Select(mail => (string)mail["to"]![0]!).Order(StringComparer.Ordinal)
        );
        Assert.All(mails, mail =>
        {
            Assert.Equal("Erreur sur votre APT Work In France nº 567890 / UD75", (string?)mail["subject"]);
            Assert.Equal(
                ("ada@example.org", "agent@direccte.gouv.fr"),
                ((string)mail["recipients"]![0]!["address"]!, (string)mail["copies"]![0]!["address"]!)
            );
            Assert.Contains("à partir du 25/01/2027", (string)mail["text"]!, StringComparison.Ordinal);
            Assert.Contains("du 01/03/2026 au 01/04/2027", (string)mail["html"]!, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task SendAlert_Repeated_IsSentOnceUntilTheAlertReopens()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        var alert = CreateAlert(code: AlertCode.TooLong);
        var record = AcceptedDossier with { Instructors = [] };

        Assert.True(await Mails.SendAlertAsync(record, alert, Cancellation));
        Assert.True(await Mails.SendAlertAsync(record, alert, Cancellation));
        Assert.Equal(1, await SendDueMailsAsync(server));
        Assert.True(await Mails.SendAlertAsync(record, alert, Cancellation));
        Assert.Equal(0, await SendDueMailsAsync(server));
        Assert.True(
            await Mails.SendAlertAsync(record, alert with { OpenedAt = alert.OpenedAt.AddDays(1) }, Cancellation)
        );
        Assert.Equal(1, await SendDueMailsAsync(server));
    }

    [Theory]
    [InlineData(AlertCode.MessageAfterAcceptance)]
    [InlineData(AlertCode.MessageAfterRefusal)]
    [InlineData(AlertCode.ReceivedTooLong)]
    public async Task SendAlert_AlertTypeWithoutAMailTemplate_ReturnsFalse(AlertCode code) =>
        Assert.False(await Mails.SendAlertAsync(AcceptedDossier, CreateAlert(code: code), Cancellation));

    [Fact]
    public async Task SendAlert_InvalidAddresses_AreSkipped()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);

        Assert.False(
            await Mails.SendAlertAsync(
                AcceptedDossier with
                {
                    Email = "ada",
                    Instructors = ["a@b>\r\nDATA", ""],
                },
                CreateAlert(),
                Cancellation
            )
        );
        Assert.True(
            await Mails.SendAlertAsync(
                AcceptedDossier with
                {
                    Email = null,
                    Instructors = ["nobody at all", "agent@direccte.gouv.fr"],
                },
                CreateAlert(),
                Cancellation
            )
        );
        Assert.Equal(1, await SendDueMailsAsync(server));

        Assert.Equal("agent@direccte.gouv.fr", (string?)(await server.WaitForNextMailAsync())["to"]![0]);
    }

    [Fact]
    public async Task SendReport_AttachesTheReportForEachRecipient()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        _options.ReportRecipient = "head@example.org; nobody@example.org, none";
        var report = CreateReport(CreateReportCount(7, ("Malienne", 7)), refused: CreateReportCount(2));

        Assert.True(await Mails.SendReportAsync(report, Cancellation));
        Assert.True(await Mails.SendReportAsync(report, Cancellation));
        Assert.Equal(2, await SendDueMailsAsync(server));

        var mail = await server.WaitForNextMailAsync();
        Assert.Equal(
            ("head@example.org", "Work In France: rapport mensuel 75"),
            ((string)mail["to"]![0]!, (string)mail["subject"]!)
        );
        var file = Assert.Single(mail["attachments"]!.AsArray())!;
        Assert.Equal(
            ("WIF_2026-02_ud75.xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"),
            ((string)file["name"]!, (string)file["type"]!)
        );
        Assert.InRange((long)file["size"]!, 4_000, 40_000);
        Assert.Equal(
            (MailState.Failed, MailState.Sent),
            (
                await GetMailStateAsync("permit-report-75-2026-02-1>nobody@example.org"),
                await GetMailStateAsync("permit-report-75-2026-02-1>head@example.org")
            )
        );
    }

    [Fact]
    public async Task SendReport_NewRevision_SendsAnotherMail()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        _options.ReportRecipient = "head@example.org";

        Assert.True(await Mails.SendReportAsync(CreateReport(), Cancellation));
        Assert.True(await Mails.SendReportAsync(CreateReport() with { Revision = 2 }, Cancellation));

        Assert.Equal(2, await SendDueMailsAsync(server));
    }

    [Fact]
    public async Task Send_WithoutConfiguredRecipients_ReturnsFalse()
    {
        Assert.False(await Mails.SendReportAsync(CreateReport(), Cancellation));
        Assert.False(await Mails.SendDashboardAsync(CreateDashboard("x"), Cancellation));
    }

    [Fact]
    public async Task WeeklyEmail_HasATotalAndTheWeekBefore_AndIsSignedByTheOrganisation()
    {
        var mail = await Mails.ComposeDashboardAsync(PermitMailExamples.Week, Cancellation);

        var text = mail.Text.Replace('\u00a0', ' ');
        Assert.Contains("Dépôts : 71 (avant : 64, +11 %)", text, StringComparison.Ordinal);
        Assert.Contains("- Total – Dépôts : 71, Décisions : 63, Stock : 69", text, StringComparison.Ordinal);
        Assert.Contains("Cordialement,\nDREETS\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task MonthlyEmail_WithALateSource_SaysUpToWhenItsDataGoes()
    {
        var month = PermitMailExamples.Month;
        var gap = new DataGap(new DateTime(2026, 3, 27, 14, 0, 0), IsSourceLate: true);
        var document = new ReportDocument(
            CreateReport().Report,
            month with
            {
                Gap = gap,
                Months = [month.Current],
            },
            Links: null
        );

        var mail = await Mails.ComposeReportAsync("report", document, Cancellation);

        Assert.All([mail.Text, mail.Html], body => Assert.Contains("27/03/2026", body, StringComparison.Ordinal));
    }

    [Fact]
    public async Task SendCorrection_ListsTheChangedDecisions_AndAttachesEachMonthOnce()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        _options.ReportRecipient = "head@example.org";
        var paris = new ReportedDecisions(new(2025, 12, 1), ParisDepartment, Accepted: 255, Refused: 9, Dismissed: 0);
        var ain = paris with { Group = new("01", "Ain") };
        var correction = new ReportCorrection(
            new(2026, 1, 5),
            [new(ain, ain with { Refused = 10 }), new(paris, paris with { Accepted = 294 })]
        );

        Assert.True(await Mails.SendCorrectionAsync(correction, Cancellation));
        Assert.True(await Mails.SendCorrectionAsync(correction, Cancellation));
        Assert.Equal(1, await SendDueMailsAsync(server));

        var mail = await server.WaitForNextMailAsync();
        Assert.Contains("255 → 294", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Equal("WIF_2025-12.xlsx", (string?)Assert.Single(mail["attachments"]!.AsArray())!["name"]);
    }

    [Fact]
    public async Task Send_HtmlAndTemplateCodeInNames_IsShownAsPlainText()
    {
        const string Name = "<img src=x onerror=alert(1)> {{ groups }} {% raw %} &amp; \"é\"";
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        _options.DashboardRecipient = "head@example.org";

        Assert.True(await Mails.SendDashboardAsync(CreateDashboard(Name), Cancellation));
        await SendDueMailsAsync(server);

        var mail = await server.WaitForNextMailAsync();
        Assert.Contains($"- {Name} –", (string)mail["text"]!, StringComparison.Ordinal);
        Assert.Contains(
            "&lt;img src=x onerror=alert(1)&gt; {{ groups }} {% raw %} &amp;amp;",
            (string)mail["html"]!,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("<img", (string)mail["html"]!, StringComparison.Ordinal);
        Assert.Contains("4,5", (string)mail["html"]!, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Send_AllRecipientsRejected_IsNotRetried()
    {
        await using var server = await MailServer.StartAsync(_caCertificatePath);

        Assert.True(
            await Mails.SendAlertAsync(
                AcceptedDossier with
                {
                    Email = "nobody1@example.org",
                    Instructors = ["nobody2@example.org"],
                },
                CreateAlert(),
                Cancellation
            )
        );
        Assert.Equal(2, await SendDueMailsAsync(server));
        _time.Advance(TimeSpan.FromDays(1));

        Assert.Equal(0, await SendDueMailsAsync(server));
    }

    [Fact]
    public async Task Send_MailServerHangs_TimesOutAndRetries()
    {
        Assert.True(await Mails.SendAlertAsync(AcceptedDossier with { Instructors = [] }, CreateAlert(), Cancellation));
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var options = CreateMailOptions(((IPEndPoint)silent.LocalEndpoint).Port);
        options.Timeout = TimeSpan.FromSeconds(1);

        Assert.Equal(1, await SendDueMailsAsync(options));
        await using var server = await MailServer.StartAsync(_caCertificatePath);
        _time.Advance(TimeSpan.FromMinutes(2));
        Assert.Equal(1, await SendDueMailsAsync(server));
        Assert.Equal("ada@example.org", (string?)(await server.WaitForNextMailAsync())["to"]![0]);
    }

    [Theory]
    [InlineData("address corrected", "new@example.org")]
    [InlineData("closed", null)]
    [InlineData("handled", null)]
    [InlineData("recalled, then to do again", null)]
    [InlineData("another procedure", null)]
    [InlineData("reopened", null)]
    [InlineData("reopened too late for an email", "ada@example.org")]
    public async Task WaitingAlert_ItsDossierChanges_GoesOnlyWhereItIsStillNeeded(string change, string? recipient)
    {
        var alert = CreateAlert() with { Key = AcceptedDossier.Key, Mail = AlertMail.Sent };
        var dossier = AcceptedDossier with { Instructors = [] };
        await Mails.SendAlertAsync(dossier, alert, Cancellation);
        var later = alert.OpenedAt.AddDays(1);
        var changed = change switch
        {
            "closed" => alert with { ClosedAt = later },
            "recalled, then to do again" => alert with { Mail = AlertMail.Blocked },
            "handled" => alert with { HandledAt = later },
            "reopened" => alert with { OpenedAt = later, Mail = AlertMail.ToSend },
            "reopened too late for an email" => alert with { OpenedAt = later, Mail = AlertMail.Blocked },
            _ => alert,
        };
        var record = change switch
        {
            "address corrected" => dossier with { Email = recipient },
            "another procedure" => dossier with { SkipsAlertMails = true },
            _ => dossier,
        };
        var stored = StoredDossier.From(old: null, record, later) with { Alerts = [changed] };

        var mail = await AlertMailReviewer.RewriteAsync(Mails, stored, (await ClaimAsync()).Mail.Id, Cancellation);

        Assert.Equal(recipient, mail?.To.Single().Address);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task WaitingReport_ComputedAgain_HasTheNewRevisionUnlessThatIsEmailed(bool isEmailed)
    {
        _options.ReportRecipient = "chief@example.org";
        var now = _time.GetUtcNow();
        var first = new StoredReport(CreateReport().Report, Revision: 1, now, MailedAt: now);
        var second = first with { Revision = 2, MailedAt = null };
        var reports = TestStorage.CreateStore<ReportStore>();
        Assert.True(await reports.WriteAsync(first, Cancellation));
        await Mails.SendReportAsync(first, Cancellation);
        Assert.True(await reports.WriteAsync(second, Cancellation));
        if (isEmailed)
        {
            await reports.MarkMailedAsync(first.Report.Group.Id, first.Report.Month, 2, now, Cancellation);
        }

        var mail = await new ReportMailReviewer(reports, Mails).ReviewAsync(await ClaimAsync(), Cancellation);

        Assert.Equal(isEmailed ? null : PermitMailIds.ForReport(second), mail?.Id);
    }

    [Theory]
    [InlineData("chief@example.org", false)]
    [InlineData("Chief <CHIEF@example.org>, chief@example.org", false)]
    [InlineData("chief@example.org, mayor@example.org", true)]
    public async Task Figures_ForAColleagueWhoHasLeft_AreSentOnlyIfAnotherRecipientRemains(string list, bool isSent)
    {
        _options.ReportRecipient = list;
        _options.DashboardRecipient = list;
        await FormerColleague.AddAsync(Services, "Chief@Example.org", Cancellation);

        Assert.Equal(isSent, await Mails.SendReportAsync(CreateReport(), Cancellation));
        Assert.Equal(isSent, await Mails.SendDashboardAsync(PermitMailExamples.Week, Cancellation));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("agent@direccte.gouv.fr", true)]
    public async Task Alert_WhoseInstructorHasLeft_IsSentOnlyIfItHasAnApplicant(string? applicant, bool isSent)
    {
        await FormerColleague.AddAsync(Services, "agent@direccte.gouv.fr", Cancellation);
        var dossier = AcceptedDossier with { Email = applicant };

        Assert.Equal(isSent, await Mails.SendAlertAsync(dossier, CreateAlert(), Cancellation));
    }

    public void Dispose() => File.Delete(_caCertificatePath);

    private PermitMailer Mails => Services.GetRequiredService<PermitMailer>();

    private IServiceProvider Services =>
        field ??= TestStorage.CreateStore<IServiceProvider>(services =>
        {
            new PermitsGrainModule().AddServices(services);
            services
                .AddSingleton<TimeProvider>(_time)
                .AddSingleton<IDossierSourceProvider>(new Grains.ScriptedDossierSource())
                .AddSingleton(Outbox.Queue)
                .AddSingleton(new MailOptions())
                .AddSingleton(Microsoft.Extensions.Options.Options.Create(_options))
                .AddSingleton(OrganisationProvider.Fixed(new OrganisationProfile { Name = "DREETS" }));
        });

    private static Overview CreateDashboard(string name)
    {
        var week = PermitMailExamples.Week;
        return week with { Departments = [week.Departments[0], week.Departments[1] with { Group = new("75", name) }] };
    }

    private MailOptions CreateMailOptions(int port) =>
        new()
        {
            Host = "127.0.0.1",
            Port = port,
            Authority = _caCertificatePath,
            From = "Work In France <wif@example.org>",
        };

    private async Task<WaitingMail> ClaimAsync()
    {
        var now = _time.GetUtcNow();
        return Assert.Single(await Outbox.Store.ClaimDueAsync(now, now, limit: 10, Cancellation)).ToWaiting();
    }

    private Task<int> SendDueMailsAsync(MailServer server) => SendDueMailsAsync(CreateMailOptions(server.Port));

    private Task<int> SendDueMailsAsync(MailOptions options) => Outbox.SendDueAsync(options);

    private async Task<MailState> GetMailStateAsync(string id) =>
        (await Outbox.Store.ReadAsync(id, Cancellation))!.State;
}
