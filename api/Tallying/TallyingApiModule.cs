using Actors.Api.Pdf;
using Actors.Api.Samples;
using Actors.Api.StaffConsole.Administration;
using Actors.Api.StaffConsole.Tallying;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Actors.Api.Tallying;

/// <summary>Registers the services and maps the endpoints of the tallying (check-in) API.</summary>
public sealed class TallyingApiModule : IApiModule
{
    public IGrainModule Grains { get; } = new TallyingGrainModule();

    public ModuleAccess Access => TallyScopes.Access;

    public IReadOnlyList<SettingTopic> SettingTopics => TallyingSettingTexts.Topics;

    public IReadOnlyList<AuditAction> AuditActions => AuditAction.ListDeclaredIn(typeof(TallyAudit));

    public void AddSettings(SettingsCatalog settings) => settings.Add<FontOptions>().Add<WalletOptions>();

    public void AddServices(IServiceCollection services)
    {
        services.AddValidation();
        services.AddSingleton<IModuleSample, TallyingSample>();
        services.AddSingleton(new ErrorFormatPath("/pointage", Envelope.Instance));
        services.AddSingleton(new ErrorFormatPath("/qrcode", Envelope.Instance));
        services.TryAddSingleton<CertificateSecrets>();
        services.AddSingleton<CertificateLinks>();
        services.AddSingleton<BulkLimiter>();
        services.AddSingleton<PeopleImport>();
        services.AddSingleton<ImportSteps>();
        services.AddSingleton<ImportUndoService>();
        services.AddSingleton<WithdrawalService>();
        services.AddSingleton<GuessableBarcodeService>();
        services.AddSingleton<ShopSetupService>();
        services.AddSingleton<ShopStatusService>();
        services.AddSingleton<FontLibrary>();
        services.AddSingleton<BadgeRenderer>();
        services.AddSingleton<BadgeService>();
        services.AddSingleton<TicketMailService>();
        services.KeepPublishedSchemaNames();
        services.AddSingleton<TicketLookup>();
        services.AddSingleton<SampleMailService>();
        services.AddSingleton<AudienceService>();
        services.AddSingleton<AttendeeMessageService>();
        services.AddSingleton<IMailComposer, MessageComposer>();
        services.AddSingleton<IMailComposer, NoticeComposer>();
        services.AddSingleton<CalendarAttachments>();
        services.AddSingleton<BundleReader>();
        services.AddSingleton<TicketMail>();
        services.AddSingleton<EventMail>();
        services.AddSingleton<IMailComposer, TicketMailComposer>();
        services.AddSingleton<TicketPdf>();
        services.AddSingleton<AttestationPdf>();
        services.AddSingleton<TicketFileLimiter>();
        services.AddSingleton<TicketFileService>();
        services.AddSingleton<WalletFile>();
        services.AddHostedService<OutboxSender>();
        services.AddSingleton<EntryRulesLookup>();
        services.AddSingleton<BarcodeResolver>();
        services.AddSingleton<ShopCatchUp>();
        services.AddSingleton<ReaderSearchService>();
        services.AddSingleton<ReaderConfiguration>();
        services.AddSingleton<ISnapshotSource, SnapshotSource>();
        services.AddSingleton<SnapshotCache>();
        services.AddSingleton<SnapshotKeyLookup>();
        services.AddSingleton<SnapshotDownloadLimiter>();
        services.AddSingleton<ScanRouter>();
        services.AddSingleton<TallySync>();
        services.AddSingleton<ScanRecovery>();
        services.AddSingleton<PeerService>();
        services.AddSingleton<WalkInService>();
        services.AddSingleton<WalkInSessions>();
        services.AddSingleton<AttendanceExportLimiter>();
        services.AddSingleton<AttendanceService>();
        services.AddSingleton<SessionChoiceService>();
        services.AddSingleton<SessionAttendanceService>();
        services.AddSingleton<EventTotalsReader>();
        services.AddSingleton<VisitService>();
        services.AddSingleton<ScheduleService>();
        services.AddSingleton<AttendanceExportService>();
        services.AddSingleton<RollService>();
        services.AddSingleton<AttendeeService>();
        services.AddSingleton<AttendeeSearchService>();
        services.AddSingleton<AttendeeListReader>();
        services.AddSingleton<AttendeeCodeLookup>();
        services.AddSingleton<BulkActionClient>();
        services.AddSingleton<AttendeeBulkService>();
        services.AddSingleton<ReaderService>();
        services.TryAddSingleton<IReaderBadgePrinting, NoBadgePrinting>();
        services.AddSingleton(new OfflinePage(Grains.Product, "/reader.html"));
        services.AddSingleton(new OfflinePage(Grains.Product, "/scanner-check.html"));
        services.AddSingleton<ReaderCredentialService>();
        services.AddSingleton<EntryRulesService>();
        services.AddSingleton<AdmissionCheckService>();
        services.AddSingleton<ReadinessService>();
        services.AddSingleton<IReadinessSource, DoorReadiness>();
        services.AddSingleton<EarlyEntryReadiness>();
        services.AddSingleton<IReadinessSource, EarlyEntryReadiness>();
        services.AddSingleton<IReadinessSource, PassReadiness>();
        services.AddSingleton<IReadinessSource, SessionReadiness>();
        services.AddSingleton<IReadinessSource, ShopReadiness>();
        services.AddSingleton<IReadinessSource, SignUpReadiness>();
        services.AddSingleton<IReadinessSource, BarcodeReadiness>();
        services.AddSingleton<IReadinessSource, MailReadiness>();
        services.AddSingleton<BulkResultService>();
        services.AddSingleton<StaffZones>();
        services.AddSingleton<TicketService>();
        services.AddSingleton<ReplacementService>();
        services.AddSingleton<AttendeeErasureService>();
        services.AddSingleton<BookingService>();
        services.AddSingleton<SignUpReadiness>();
        services.AddSingleton<SignUpMailHealth>();
        services.AddSingleton<SignUpSettingsService>();
        services.AddSingleton<SignUpAnswerService>();
        services.AddSingleton<SignUpListService>();
        services.AddSingleton<LostTicketService>();
        services.AddSingleton<DeskAttendeeReader>();
        services.AddSingleton<DeskService>();
        services.AddSingleton<PassService>();
        services.AddSingleton<PassPeriodService>();
        services.AddSingleton<PassIssueService>();
        services.AddSingleton<EventSites>();
        services.AddSingleton<NewTicketMailer>();
        services.AddSingleton<BulkScanService>();
        services.ConfigureAll<OpenApiOptions>(options => options.AddSchemaTransformer<VoidScansSchemaTransformer>());
        services.AddSingleton<CampaignActions>();
        services.AddSingleton<CampaignService>();
        services.AddSingleton<CertificateService>().AddSingleton<BatchService>();
        services.AddSingleton<EventOverviewService>();
        services.AddSingleton<CampaignLifecycleService>();
        services.AddSingleton<EventMoveService>();
        services.AddSingleton<SampleEventService>();
        services.AddSingleton<SampleEventContent>();
        services.AddSingleton<SampleDoors>();
        services.AddHostedService(provider => provider.GetRequiredService<SampleDoors>());
        services.AddTallyingConsole();
        services.AddTallyingOperations();
        services.AddEventPages();
        services.AddSingleton<ICampaignSource, CampaignSource>();
        services.AddSingleton<ICredentialValidator, ReaderCredentialValidator>();
        services.AddSingleton(new ApiTopic("certificates, readers, tallying"));
    }

    public void MapEndpoints(IEndpointRouteBuilder app)
    {
        app.MapPage("/scanner-check", "scanner-check.html");
        app.MapPointage();
        app.MapCertificates();
        app.MapPeopleImport();
        app.MapUndo();
        app.MapShop();
        app.MapBadges();
        app.MapTicketMails();
        app.MapMailboxQuota();
        app.MapAttendeeMessages();
        app.MapTickets();
        app.MapTicketFiles();
        app.MapEventPages();
        app.MapReaders();
        app.MapPasserelleReaders();
        app.MapCampaigns();
        app.MapCampaignLifecycle();
        app.MapEventMoves();
        app.MapEventSessions();
        app.MapScanLog();
        app.MapBulkScans();
        app.MapEntryRules();
        app.MapAdmissionCheck();
        app.MapReadiness();
        app.MapAttendance();
        app.MapRolls();
        app.MapVisits();
        app.MapStaffActions();
        app.MapAttendeeErasure();
        app.MapBookings();
        app.MapDesk();
        app.MapSignUpsForStaff();
        app.MapLostTickets();
        app.MapPasses();
        app.MapStatistics();
        app.MapCampaignCertificates();
        app.MapCertificateBatch();
        ReadersHub.Map(app);
    }
}
