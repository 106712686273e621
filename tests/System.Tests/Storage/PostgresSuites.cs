using Actors.Silo.Tests.Storage;
using Actors.Silo.Tests.Storage.Notifications;
using Actors.Silo.Tests.Storage.Permits;
using Actors.Silo.Tests.Tallying;

namespace Actors.SystemTests.Storage;

// The conformance suites of Silo.Tests on PostgreSQL. ConformanceCoverageTests fails if one is missing.

public sealed class PostgresAlertStoreTests : AlertStoreConformance<PostgresHarness>;

public sealed class PostgresAttendanceTests : AttendanceConformance<PostgresHarness>;

public sealed class PostgresAuditLogTests : AuditLogConformance<PostgresHarness>;

public sealed class PostgresCertificateStoreTests : CertificateStoreConformance<PostgresHarness>;

public sealed class PostgresCodeMailStoreTests : CodeMailStoreConformance<PostgresHarness>;

public sealed class PostgresDeliveryStoreTests : DeliveryStoreConformance<PostgresHarness>;

public sealed class PostgresDossierStoreTests : DossierStoreConformance<PostgresHarness>;

public sealed class PostgresExpiredFilesTests : ExpiredFilesConformance<PostgresHarness>;

public sealed class PostgresFileStoreTests : FileStoreConformance<PostgresHarness>;

public sealed class PostgresGroupStoreTests : GroupStoreConformance<PostgresHarness>;

public sealed class PostgresKeptFilesTests : KeptFilesConformance<PostgresHarness>;

public sealed class PostgresMailCodeStoreTests : MailCodeStoreConformance<PostgresHarness>;

public sealed class PostgresMailStoreTests : MailStoreConformance<PostgresHarness>;

public sealed class PostgresMeetingStoresTests : MeetingStoresConformance<PostgresHarness>;

public sealed class PostgresMemberDirectoryTests : MemberDirectoryConformance<PostgresHarness>;

public sealed class PostgresMessageStoreTests : MessageStoreConformance<PostgresHarness>;

public sealed class PostgresNotificationStoreTests : NotificationStoreConformance<PostgresHarness>;

public sealed class PostgresPermitStoreTests : PermitStoreConformance<PostgresHarness>;

public sealed class PostgresPrintFactsTests : PrintFactsConformance<PostgresHarness>;

public sealed class PostgresPushHistoryTests : PushHistoryConformance<PostgresHarness>;

public sealed class PostgresReportStoreTests : ReportStoreConformance<PostgresHarness>;

public sealed class PostgresRunStoreTests : RunStoreConformance<PostgresHarness>;

public sealed class PostgresSettingStoreTests : SettingStoreConformance<PostgresHarness>;

public sealed class PostgresStatusStoreTests : StatusStoreConformance<PostgresHarness>;

public sealed class PostgresTallyLogTests : TallyLogConformance<PostgresHarness>;

public sealed class PostgresTokenStoreTests : TokenStoreConformance<PostgresHarness>;

public sealed class PostgresWebhookTests : WebhookConformance<PostgresHarness>;
